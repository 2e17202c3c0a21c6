import { join } from 'node:path';
import { IndexDatabase } from '../../../src/adapters/search-index/index-database.js';
import type { SearchIndex } from '../../../src/features/messaging/search/search-index.js';

/** The index of one node, in the test's own process. `folder`: for a file of its own; without it, in memory. */
export function directIndex(folder?: string): SearchIndex & { readonly database: IndexDatabase } {
  const database = new IndexDatabase(folder === undefined ? ':memory:' : join(folder, 'index.db'));
  const now = async <T>(action: () => T): Promise<T> => Promise.resolve().then(action);
  return {
    database,
    begin: () => undefined,
    parts: (ids) => now(() => database.parts(ids)),
    write: (writes) => now(() => database.write(writes)),
    find: (query, isPatient) => now(() => database.find(query, isPatient)),
    known: (after) => now(() => database.known(after)),
    merge: () =>
      now(() => {
        for (let isFirst = true; !database.merge(isFirst); isFirst = false);
      }),
    close: () => now(() => database.close()),
  };
}
