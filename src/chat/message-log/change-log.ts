import { limits } from '../../storage/kv/limits.js';
import type { Revision, Store, Write } from '../../storage/kv/store.js';
import { read } from '../store-access/read-rows.js';
import type { ChangeRecord } from '../tables/change-tables.js';
import type { RowRange } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { changeBlockOf, decodeMergedChanges, toChangeEntry, type ChangeEntry } from './change-entries.js';

/**
 * The change log of a conversation says which messages were deleted for everyone, edited, pinned or reacted to, in that
 * order. If a message changes again, a new entry replaces its last one. So the log has at most one entry per changed message.
 */

/** Number of latest entries that the log keeps at least, whichever version of the program has written it. */
export const surelyLogged = 1_000;
/** Number of latest entries that this version keeps. */
const logLength = 10_000;
/** Maximum number of missed entries that a client gets. With more, reading the conversation again is less work. */
const mostTold = 1_000;
const firstLook = 64;

type LogRange = RowRange<[string, number], ChangeRecord>;

/** The writes that add an entry. `number`: one more than the number of the last entry. */
export function logWrites(id: string, number: number, record: ChangeRecord): readonly Write[] {
  const value = tables.deletion.encode(record);
  const put: Write = { type: 'put', key: tables.deletion.key(id, number), value };
  return number > logLength
    ? [put, { type: 'delete', key: tables.deletion.key(id, number - logLength) }]
    : [put];
}

/** Reads the entries with after < number <= last from one snapshot, at most 1,000. Default: no upper bound. */
export async function readLog(
  store: Pick<Store, 'read'>,
  id: string,
  after: number,
  last = Number.MAX_SAFE_INTEGER - 1,
): Promise<readonly ChangeEntry[]> {
  const range = tables.deletion.between([id, after + 1], [id, last + 1]);
  return (await readEntries(store, id, [range], after + 1, last)).slice(0, limits.readEntries);
}

/** Reads all entries from one snapshot. `last`: the number of the last one. */
export async function readWholeLog(
  store: Pick<Store, 'read'>,
  id: string,
  last: number,
): Promise<readonly ChangeEntry[]> {
  return last === 0 ? [] : readTail(store, id, oldestLogged(last), last);
}

/** The lowest number that a log still covers. `last`: the number of its last entry. */
export function oldestLogged(last: number): number {
  return Math.max(1, last - logLength + 1);
}

/** Whether the log still has every entry after the number `after`. */
export function isLogged(after: number, last: number): boolean {
  return last - after <= logLength;
}

/**
 * Reads the entries that were logged after a revision, in order. `last`: the number of the last entry, or a lower one. Returns
 * undefined if there are too many, or if the log may no longer have all of them.
 */
export async function changesSince(
  store: Pick<Store, 'read'>,
  id: string,
  last: number,
  since: Revision,
): Promise<readonly ChangeEntry[] | undefined> {
  const oldest = oldestLogged(last);
  for (let length = firstLook; ; length *= 8) {
    const from = Math.max(oldest, last - length + 1);
    const entries = await readTail(store, id, from, last);
    const missed = entries.filter(({ revision }) => revision > since);
    if (missed.length > mostTold) return undefined;
    // The entries before these are older than `since`.
    if (missed.length < entries.length) return missed;
    if (from > oldest) continue;
    // Complete only if the log was never shortened.
    return last <= surelyLogged || missed[0]?.number === 1 ? missed : undefined;
  }
}

/**
 * Reads all entries from a number on, from one snapshot. With several reads, the entry of a message that changes in between
 * could be missed, because it moves to the end.
 */
async function readTail(
  store: Pick<Store, 'read'>,
  id: string,
  from: number,
  last: number,
): Promise<readonly ChangeEntry[]> {
  const ranges: LogRange[] = [];
  for (let start = from; start <= last; start += limits.readEntries) {
    const next = start + limits.readEntries;
    const end = next > last ? Number.MAX_SAFE_INTEGER : next;
    ranges.push(tables.deletion.between([id, start], [id, end]));
  }
  return readEntries(store, id, ranges, from, Number.MAX_SAFE_INTEGER);
}

/** Reads these ranges of single rows, and the merged entries with from <= number <= last, in order. */
async function readEntries(
  store: Pick<Store, 'read'>,
  id: string,
  ranges: readonly LogRange[],
  from: number,
  last: number,
): Promise<readonly ChangeEntry[]> {
  const blocks = tables.mergedChanges.between([id, changeBlockOf(from)], [id, changeBlockOf(last) + 1]);
  const [merged, rows] = await read(store, [blocks, ranges]);
  const single = rows.flat().map(toChangeEntry);
  if (merged.length === 0) return single;
  const entries = [...merged.flatMap(decodeMergedChanges), ...single]
    .filter(({ number }) => number >= from && number <= last)
    .sort((a, b) => a.number - b.number);
  // A merged row keeps the entries that later ones have replaced.
  const latest = new Map(
    entries.filter(({ changed }) => changed).map(({ seqs, number }) => [seqs[0], number]),
  );
  return entries.filter(({ changed, seqs, number }) => !changed || latest.get(seqs[0]) === number);
}
