// Finds the side rows and tombstones that the store has beside old messages.
import { decodeKey } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { Entry, Store } from '../../storage/kv/store.js';
import { latestFirst } from '../tables/latest-first.js';
import { activitiesBetween, threadTables } from '../tables/thread-tables.js';
import { packSize, type Axis } from './pack-keys.js';
import type { SideRow } from './side-block.js';
import {
  anchorOf,
  keyRangeOf,
  numberPart,
  packOfAnchor,
  prefixOf,
  sideKinds,
  suffixOf,
  type SideKind,
} from './side-keys.js';
import { isTombstone } from './tombstones.js';

/** Number of rows of each kind in a read. */
const pageRows = 256;
/** The most weight of one kind in a pack: some 55,000 reactions. It bounds the packer's memory and the size of an index. */
export const maxKindWeight = 12 * 1_024 * 1_024;
/** Rows of further packs wait for the next scan when those found have this weight. */
const maxScanWeight = 24 * 1_024 * 1_024;

/** Anchors with from <= anchor <= to. `to` may be lowered during a scan. */
export type Window = { readonly axis: Axis; readonly from: number; to: number };

export type FoundRow = SideRow & { readonly kind: SideKind; readonly anchor: number };

/** Roughly the memory of a row. */
export function weightOf({ suffix, value }: SideRow): number {
  return 180 + suffix.length + value.length;
}

/** Yields the rows in a window, and sometimes none. Skips the rest of each prefix, so it does not read all newer rows. */
export async function* scanSideRows(
  store: Pick<Store, 'read'>,
  id: string,
  window: Window,
): AsyncGenerator<FoundRow[]> {
  let cursors = sideKinds.filter(({ axis }) => axis === window.axis).map((kind) => ({ kind, after: '' }));
  for (;;) {
    const ranges = cursors.flatMap(({ kind, after }) => {
      const [first, end] = boundsOf(kind, window);
      const start = after > first ? after : first;
      return start < end ? { id, kind, start, end } : [];
    });
    if (ranges.length === 0) return;
    const { results } = await store.read(ranges.map((range) => ({ ...keyRangeOf(range), limit: pageRows })));
    const pages = ranges.map(({ kind }, i) => (results[i] ?? []).map((entry) => foundRow(kind, entry)));
    yield pages.flat().filter(({ anchor }) => anchor >= window.from && anchor <= window.to);
    cursors = pages.flatMap((rows) => {
      const last = rows[pageRows - 1];
      if (!last) return [];
      const prefix = last.anchor > window.to ? prefixOf(last.kind, last.suffix) : undefined;
      return { kind: last.kind, after: prefix ? `${prefix}\xff` : `${last.suffix}\0` };
    });
  }
}

/** The rows in a window by the number of their pack. Lowers `window.to` if they are too many. */
export async function collectSideRows(
  store: Pick<Store, 'read'>,
  id: string,
  window: Window,
  rest: () => Promise<void>,
): Promise<Map<number, FoundRow[]>> {
  const packs = new Map<number, FoundRow[]>();
  const weights = new Map<string, number>();
  let total = 0;
  for await (const rows of scanSideRows(store, id, window)) {
    for (const row of rows) {
      const number = packOfAnchor(row.anchor);
      // Rows that a full pack has left in the store must not crowd out tombstones.
      const name = `${number} ${row.kind.name} ${isTombstone(row.value)}`;
      const weight = (weights.get(name) ?? 0) + weightOf(row);
      if (weight > maxKindWeight) continue;
      weights.set(name, weight);
      total += weightOf(row);
      if (!packs.has(number)) packs.set(number, []);
      // Copied, because the value is a view of the whole response.
      packs.get(number)?.push({ ...row, value: Buffer.from(row.value) });
    }
    while (total > maxScanWeight && packs.size > 1) {
      const number = Math.max(...packs.keys());
      for (const row of packs.get(number) ?? []) total -= weightOf(row);
      packs.delete(number);
      window.to = number * packSize;
    }
    await rest();
  }
  return packs;
}

/** The highest turn up to which no thread was active after the message `seq`; at least `known`. */
export async function lastOldTurn(
  store: Pick<Store, 'read'>,
  id: string,
  known: number,
  seq: number,
): Promise<number> {
  const turnOf = ({ key }: Entry) => latestFirst(Number(decodeKey(key)[3]));
  const [[latest] = []] = (await store.read([{ ...activitiesBetween(id, known), limit: 1 }])).results;
  if (!latest) return known;
  for (let after = known; after < turnOf(latest); after += limits.readEntries) {
    const [rows = []] = (await store.read([activitiesBetween(id, after, after + limits.readEntries)]))
      .results;
    const recent = rows.findLast(
      ({ value }) => !isTombstone(value) && threadTables.activity.decode(value).seq > seq,
    );
    if (recent) return turnOf(recent) - 1;
  }
  return turnOf(latest);
}

function boundsOf({ name, hasPrefix, isDescending }: SideKind, { from, to }: Window): [string, string] {
  // The prefix of a reply is its root. A reply that was moved to a later root waits until the root is old too.
  if (hasPrefix) return ['\0', name === 'tr' ? numberPart(to + 1) : '\xff'];
  const [first, last] = isDescending ? [latestFirst(to), latestFirst(from)] : [from, to];
  return [numberPart(first), `${numberPart(last)}\xff`];
}

function foundRow(kind: SideKind, { key, value, revision }: Entry): FoundRow {
  const suffix = suffixOf(kind, key);
  return { kind, suffix, value, revision, anchor: anchorOf(kind, suffix) };
}
