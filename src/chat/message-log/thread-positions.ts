// How far somebody has read a thread is written as a row of its own, and later merged with its neighbours into one row.
// Read both forms from one snapshot, or the single rows first: a position only ever moves from there.
import { limits } from '../../storage/kv/limits.js';
import type { Store } from '../../storage/kv/store.js';
import { read, readRows } from '../store-access/read-rows.js';
import { fromDeltas, toDeltas } from '../tables/deltas.js';
import type { RefOf, RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { threadTables } from '../tables/thread-tables.js';

/** A merged row covers this many message numbers. It fits into a value even if each begins a thread. Part of the format. */
const blockSize = 4_096;

/** The last read number, by root. */
export type Positions = ReadonlyMap<number, number>;

function blockOf(root: number): number {
  return Math.floor(root / blockSize);
}

type Single = typeof tables.position;
type Merged = typeof tables.mergedPositions;

/** The merged row that the position in this thread belongs into. */
export function mergedPlaceOf(accountId: string, id: string, root: number): RefOf<Merged> {
  return tables.mergedPositions.at(accountId, id, blockOf(root));
}

/** Queries for `decodePositions`. */
export function positionQueries(
  accountId: string,
  id: string,
  roots: readonly number[],
): [RefOf<Single>[], RefOf<Merged>[]] {
  const blocks = [...new Set(roots.map(blockOf))];
  return [
    roots.map((root) => tables.position.at(accountId, id, root)),
    blocks.map((block) => tables.mergedPositions.at(accountId, id, block)),
  ];
}

/** Like `positionQueries`, for from <= root < to. */
export function positionRanges(
  accountId: string,
  id: string,
  from: number,
  to: number,
): [ReturnType<Single['range']>, ReturnType<Merged['range']>] {
  return [
    tables.position.between([accountId, id, from], [accountId, id, to]),
    tables.mergedPositions.between([accountId, id, blockOf(from)], [accountId, id, blockOf(to - 1) + 1]),
  ];
}

/** Takes rows of one person and group. The result can have more threads than were asked for. */
export function decodePositions([single, merged]: readonly [
  readonly (RowOf<Single> | undefined)[],
  readonly (RowOf<Merged> | undefined)[],
]): Positions {
  const positions = new Map<number, number>();
  const note = (root: number, seq: number): void => {
    positions.set(root, Math.max(seq, positions.get(root) ?? 0));
  };
  for (const row of single) if (row) note(row.parts[2], row.record.readSeq);
  for (const row of merged) {
    const { roots = [], distances = [] } = row?.record ?? {};
    fromDeltas(roots).forEach((root, i) => note(root, root + (distances[i] ?? 0)));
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
  const [single, merged] = [
    tables.position.range(accountId, id),
    tables.mergedPositions.range(accountId, id),
  ];
  let rows = await read(store, [single, merged]);
  if (rows.some(({ length }) => length >= limits.readEntries))
    rows = [await readRows(store, single), await readRows(store, merged)];
  return sorted(decodePositions(rows));
}

function sorted(positions: Positions): [number, number][] {
  return [...positions].sort(([a], [b]) => a - b);
}
