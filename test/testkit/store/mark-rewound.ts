import { recordRewind } from '../../../src/data/store-io/record-rewind.js';
import type { Store } from '../../../src/storage/kv/store.js';

/** As if a restore had just filled the store with what it has. */
export async function markRewound(store: Store, keptUntil: number, now = keptUntil): Promise<void> {
  await recordRewind(store, { keptUntil, now, wait: async () => Promise.resolve() });
}
