import { readPages } from '../../src/chat/store-access/read-pages.js';
import { kindOf } from '../../src/data/backup/backup-kind.js';
import { encodeKey, rangeOf } from '../../src/storage/kv/key-codec.js';
import { limits } from '../../src/storage/kv/limits.js';
import type { Store } from '../../src/storage/kv/store.js';

/** `bytes`: of keys and values. */
export type RowCount = { readonly rows: number; readonly bytes: number };

export const everything = { start: encodeKey(['a']), end: rangeOf(['z']).end };

export const noRows: RowCount = { rows: 0, bytes: 0 };

/** Counts the rows of a store by their kinds, as backups name them, and under 'all'. */
export async function rowCensus(store: Pick<Store, 'read'>): Promise<ReadonlyMap<string, RowCount>> {
  const counts = new Map<string, RowCount>();
  for await (const { entries } of readPages(store, everything, limits.readEntries)) {
    for (const { key, value } of entries) {
      for (const kind of ['all', kindOf(key)?.table.name ?? 'other']) {
        const { rows, bytes } = counts.get(kind) ?? noRows;
        counts.set(kind, { rows: rows + 1, bytes: bytes + key.length + value.length });
      }
    }
  }
  return counts;
}
