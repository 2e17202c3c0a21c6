import { keyAfter } from '../../storage/kv/key-codec.js';
import type { KeyRange, Store } from '../../storage/kv/store.js';
import { deleteRows } from './transaction.js';

/**
 * Deletes a range in commits of bounded size. Calls `requireGoing` before each; it stops the deletion by
 * throwing.
 */
export async function clearRange(store: Store, range: KeyRange, requireGoing?: () => void): Promise<void> {
  for (;;) {
    requireGoing?.();
    const [entries] = (await store.read([{ ...range, limit: 200 }])).results;
    const last = entries?.at(-1);
    if (!last) return;
    // From the start of the range, because deleting a single row beside a packed message leaves a tombstone.
    await deleteRows(store, [{ start: range.start, end: keyAfter(last.key) }]);
  }
}
