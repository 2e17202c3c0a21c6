import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { KeyRange, ReadOptions, ReadRange, ReadRequest, Store } from '../../storage/kv/store.js';
import { RowRef } from '../tables/table.js';
import type { Row, RowRange } from '../tables/table.js';
import { readAll, readRange } from './read-all.js';
import { readPages } from './read-pages.js';

type Reader = Pick<Store, 'read'>;

// oxlint-disable-next-line typescript/no-explicit-any -- the rows of every table can be assigned to it
export type Query = RowRef<any, any> | RowRange<any, any>;

type ResultOf<Q> =
  Q extends RowRange<infer K, infer T>
    ? readonly Row<K, T>[]
    : Q extends RowRef<infer K, infer T>
      ? Row<K, T> | undefined
      : never;

export type Results<Queries extends readonly Query[]> = {
  readonly [I in keyof Queries]: ResultOf<Queries[I]>;
};

/**
 * A row or undefined for each place, and at most `limits.readEntries` rows for each range. Up to `limits.readRequests`
 * queries share one snapshot.
 */
export async function read<const Queries extends readonly Query[]>(
  store: Reader,
  queries: Queries,
  options?: ReadOptions,
): Promise<Results<Queries>> {
  const requests = queries.map((query): ReadRequest =>
    query instanceof RowRef ? { key: query.key } : query,
  );
  const results = await readAll(store, requests, options);
  return queries.map((query, i) => {
    const rows = (results[i] ?? []).map((entry) => query.table.row(entry));
    return query instanceof RowRef ? rows[0] : rows;
  }) as Results<Queries>;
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
