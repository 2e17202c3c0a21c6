import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { Page } from '../context/types.js';
import { read } from '../store-access/read-rows.js';
import type { Row, RowRef } from '../tables/table.js';
import type { Pagination } from './pagination.js';
import type { Wildcard } from './wildcard.js';

/** Maximum number of names to examine for one page. */
const scanLimit = 10_000;

/** A page token contains the last name of its page. */
export const namePosition = ['text'] as const;

export type NamePaging = Pick<Pagination<typeof namePosition>, 'size' | 'position' | 'tokenAt'>;

export type NameScan<K extends KeyPart[], R, T> = {
  readonly store: Pick<Store, 'read'>;
  readonly wildcard: Wildcard;
  readonly pagination: NamePaging;
  /** The row of a folded name, which is the last part of its key. */
  readonly at: (name: string) => RowRef<K, R>;
  /** Converts rows with matching names to items; undefined leaves one out. */
  readonly show: (rows: readonly Row<K, R>[]) => Promise<readonly (T | undefined)[]>;
};

/**
 * Returns a page of the items whose names match a wildcard, in the order of their names. A page can be
 * shorter than requested, or empty, and still have a next one.
 */
export async function scanNames<K extends KeyPart[], R, T>(scan: NameScan<K, R, T>): Promise<Page<T>> {
  const { store, wildcard, pagination, at, show } = scan;
  if (wildcard.nothing) return { items: [], nextPageToken: '' };
  const [first, end] = [at(wildcard.prefix), at(`${wildcard.prefix}\u{10ffff}`)];
  const range = first.table.between(first.parts, end.parts);
  let after = pagination.position?.[0];
  const items: T[] = [];
  for (let scanned = 0; scanned < scanLimit;) {
    const limit = wildcard.prefixOnly ? pagination.size - items.length + 1 : 1_000;
    const [rows] = await read(store, [range.after(after === undefined ? undefined : at(after)).first(limit)]);
    const matching = rows.filter((row) => wildcard.matches(nameOf(row)));
    const shown = new Map((await show(matching)).map((item, i) => [matching[i], item]));
    for (const row of rows) {
      const item = shown.get(row);
      if (item !== undefined) {
        if (items.length === pagination.size)
          return { items, nextPageToken: pagination.tokenAt([after ?? '']) };
        items.push(item);
      }
      after = nameOf(row);
    }
    if (rows.length < limit) return { items, nextPageToken: '' };
    scanned += rows.length;
    await yieldToEventLoop();
  }
  return { items, nextPageToken: pagination.tokenAt([after ?? '']) };
}

function nameOf({ parts }: { readonly parts: readonly KeyPart[] }): string {
  return parts.at(-1) as string;
}
