import { readPages } from '../../src/chat/store-access/read-pages.js';
import type { Entry, Store, Write } from '../../src/storage/kv/store.js';
import { fitsInCommit } from '../../src/storage/kv/validate.js';
import { patiently } from '../testbed/fill.js';
import { everything } from './row-census.js';

/** Replaces the rows of `target` with those of `source`. */
export async function copyRows(source: Store, target: Store): Promise<void> {
  const commit = (writes: Write[]) => patiently(() => target.commit({ checks: [], writes }));
  const put = async (entries: readonly Entry[]): Promise<void> => {
    const writes = entries.map(({ key, value }): Write => ({ type: 'put', key, value }));
    if (fitsInCommit({ checks: [], writes })) await commit(writes);
    else {
      await put(entries.slice(0, entries.length >> 1));
      await put(entries.slice(entries.length >> 1));
    }
  };
  await commit([{ type: 'deleteRange', ...everything }]);
  for await (const { entries } of readPages(source, everything, 500)) await put(entries);
}
