import { DamagedValue } from '../../storage/kv/damaged-value.js';
import { compareKeys, keyAfter, type KeyPart } from '../../storage/kv/key-codec.js';
import type {
  Entry,
  KeyRange,
  ReadOptions,
  ReadRange,
  ReadRequest,
  Revision,
  Snapshot,
  Store,
} from '../../storage/kv/store.js';
import { RowRange, RowRef, type Row } from '../tables/table.js';
import { readAll, readRange } from './read-all.js';
import { readPages } from './read-pages.js';

type Reader = Pick<Store, 'read'>;

// oxlint-disable-next-line typescript/no-explicit-any -- the rows of every table can be assigned to it
type SingleQuery = RowRef<any, any> | RowRange<any, any>;
type OrList<Q> = Q | undefined | readonly (Q | undefined)[];

/** A row, a range, or a list of queries, whose result has the same shape. Undefined reads nothing. */
export type Query = OrList<OrList<SingleQuery>>;

type ResultOf<Q> =
  Q extends RowRange<infer K, infer T>
    ? readonly Row<K, T>[]
    : Q extends RowRef<infer K, infer T>
      ? Row<K, T> | undefined
      : Q extends readonly unknown[]
        ? Results<Q>
        : undefined;

export type Results<Queries extends readonly unknown[]> = {
  readonly [I in keyof Queries]: ResultOf<Queries[I]>;
};

/**
 * A row or undefined for each place, and at most `limits.readEntries` rows for each range. Up to `limits.readRequests`
 * places and ranges share one snapshot. Without any, the store is not read.
 */
export async function read<const Queries extends readonly Query[]>(
  store: Reader,
  queries: Queries,
  options?: ReadOptions,
): Promise<Results<Queries>> {
  return resultsOf(queries, await readAll(store, requestsOf(queries), options));
}

/** Like `read`, but always exactly one read of the store, whose revision it also returns. */
export async function readSnapshot<const Queries extends readonly Query[]>(
  store: Reader,
  queries: Queries,
  options?: ReadOptions,
): Promise<{ readonly rows: Results<Queries>; readonly revision: Revision }> {
  const { results, revision } = await store.read(requestsOf(queries), options);
  return { rows: resultsOf(queries, results), revision };
}

export function requestsOf(queries: readonly Query[]): ReadRequest[] {
  return queries.flatMap((query) => {
    if (query instanceof RowRef) return { key: query.key };
    return query instanceof RowRange ? query : requestsOf(query ?? []);
  });
}

/** `results`: the store's response to `requestsOf(queries)`. */
export function resultsOf<const Queries extends readonly Query[]>(
  queries: Queries,
  results: Snapshot['results'],
): Results<Queries> {
  let next = 0;
  const take = (query: Query): unknown => {
    if (!(query instanceof RowRef || query instanceof RowRange)) return query?.map(take);
    const rows = (results[next++] ?? []).map((entry) => query.table.row(entry));
    return query instanceof RowRef ? rows[0] : rows;
  };
  return queries.map(take) as Results<Queries>;
}

export async function readRow<K extends KeyPart[], T>(
  store: Reader,
  { table, key }: RowRef<K, T>,
  options?: ReadOptions,
): Promise<Row<K, T> | undefined> {
  const entry = (await store.read([{ key }], options)).results[0]?.[0];
  return entry && table.row(entry);
}

/** All rows of a range. If that needs several reads, each has a snapshot of its own. */
export async function readRows<K extends KeyPart[], T>(
  store: Reader,
  range: RowRange<K, T>,
): Promise<readonly Row<K, T>[]> {
  return (await readRange(store, whole(range))).map((entry) => range.table.row(entry));
}

/** Like `readRows` without the damaged rows, which the store reports. For jobs in which one row must not stop all pages. */
export async function readIntactRows<K extends KeyPart[], T>(
  store: Reader,
  range: RowRange<K, T>,
): Promise<readonly Row<K, T>[]> {
  const readAround = async ({ start, end }: KeyRange): Promise<readonly Entry[]> => {
    try {
      return compareKeys(start, end) < 0 ? await readRange(store, { start, end }) : [];
    } catch (error) {
      const key = error instanceof DamagedValue ? error.key : undefined;
      // A damaged key can lie outside the range that has returned it.
      if (!key || compareKeys(key, start) < 0 || compareKeys(key, end) >= 0) throw error;
      return [
        ...(await readAround({ start, end: key })),
        ...(await readAround({ start: keyAfter(key), end })),
      ];
    }
  };
  return (await readAround(whole(range))).map((entry) => range.table.row(entry));
}

/** Yields all rows of a range, `size` at a time. Each page is from one snapshot, and the last may be empty. */
export async function* readRowPages<K extends KeyPart[], T>(
  store: Reader,
  range: RowRange<K, T>,
  size: number,
): AsyncGenerator<readonly Row<K, T>[]> {
  for await (const { entries } of readPages(store, whole(range), size))
    yield entries.map((entry) => range.table.row(entry));
}

/** Throws for a range of `first` or `last`, whose limit only `read` observes. */
export function whole(range: ReadRange): KeyRange {
  if (range.limit !== undefined) throw new TypeError('a range with a limit is used as a whole');
  return { start: range.start, end: range.end };
}
