import type { Store } from '../../storage/kv/store.js';
import { tables } from '../tables/tables.js';
import { newestSchema } from './schema.js';
import { transact } from './transaction.js';

/** Raises the store's schema to the newest. Call this only when no older program uses the store. */
export async function raiseSchema(store: Store): Promise<void> {
  await transact(store, async (tx) => {
    const stored = await tx.readRow(tables.schema.at());
    if ((stored?.record.version ?? 1) >= newestSchema) return;
    tx.put(tables.schema.at(), { version: newestSchema });
    tx.useReserve();
  });
}
