// How far somebody has read a thread is written as a row of its own, and later merged with its neighbours into one row.
// Read both forms from one snapshot, or the single rows first: a position only ever moves from there.
import { decodeKey } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { Entry, Key, ReadRequest, Store } from '../../storage/kv/store.js';
import { fromDeltas, toDeltas } from '../tables/deltas.js';
import { tables } from '../tables/tables.js';
import { threadTables } from '../tables/thread-tables.js';
import { readRange } from '../store-access/read-all.js';
import { threadKeys } from '../tables/thread-keys.js';

/** A merged row covers this many message numbers. It fits into a value even if each begins a thread. Part of the format. */
const blockSize = 4_096;

/** The last read number, by root. */
export type Positions = ReadonlyMap<number, number>;

function blockOf(root: number): number {
  return Math.floor(root / blockSize);
}

/** The merged row that the position in this thread belongs into. */
export function mergedKeyOf(accountId: string, id: string, root: number): Key {
  return tables.mergedPositions.key(accountId, id, blockOf(root));
}

/** Requests for `decodePositions`. */
export function positionRequests(accountId: string, id: string, roots: readonly number[]): ReadRequest[] {
  const blocks = [...new Set(roots.map(blockOf))];
  return [
    ...roots.map((root) => ({ key: tables.position.key(accountId, id, root) })),
    ...blocks.map((block) => ({ key: tables.mergedPositions.key(accountId, id, block) })),
  ];
}

/** Like `positionRequests`, for from <= root < to. */
export function positionRanges(
  accountId: string,
  id: string,
  from: number,
  to: number,
): [ReadRequest, ReadRequest] {
  return [
    threadKeys.positions(accountId, id, from, to),
    {
      start: mergedKeyOf(accountId, id, from),
      end: tables.mergedPositions.key(accountId, id, blockOf(to - 1) + 1),
    },
  ];
}

/** `entries`: single and merged rows of one person and group. The result can have more threads than were asked for. */
export function decodePositions(entries: readonly Entry[]): Positions {
  const positions = new Map<number, number>();
  const note = (root: number, seq: number): void => {
    positions.set(root, Math.max(seq, positions.get(root) ?? 0));
  };
  for (const { key, value } of entries) {
    const [, , kind, , number] = decodeKey(key);
    if (kind === 'tp') note(Number(number), threadTables.position.decode(value).readSeq);
    else {
      const { roots, distances } = threadTables.mergedPositions.decode(value);
      fromDeltas(roots).forEach((root, i) => note(root, root + (distances[i] ?? 0)));
    }
  }
  return positions;
}

/** The value of a merged row. */
export function encodePositions(positions: Positions): Uint8Array {
  const pairs = sorted(positions);
  return threadTables.mergedPositions.encode({
    roots: toDeltas(pairs.map(([root]) => root)),
    distances: pairs.map(([root, seq]) => seq - root),
  });
}

/** All positions of a person in a group, ordered by root. */
export async function readAllPositions(
  store: Pick<Store, 'read'>,
  accountId: string,
  id: string,
): Promise<[root: number, readSeq: number][]> {
  const [single, merged] = [threadKeys.positions(accountId, id), tables.mergedPositions.range(accountId, id)];
  let { results } = await store.read([single, merged]);
  if (results.some(({ length }) => length >= limits.readEntries))
    results = [await readRange(store, single), await readRange(store, merged)];
  return sorted(decodePositions(results.flat()));
}

function sorted(positions: Positions): [number, number][] {
  return [...positions].sort(([a], [b]) => a - b);
}
