// A commit touches one partition, so a pointer is written before each urgent send and dropped long after the last.
import type { Store } from '../../storage/kv/store.js';
import { readIntactRows } from '../store-access/read-rows.js';
import { transact } from '../store-access/transaction.js';
import { tables } from '../tables/tables.js';

export async function writePointer(store: Store, id: string): Promise<void> {
  await transact(store, (tx) => {
    tx.put(tables.escalationPointer.at(id), { idleSince: 0 });
    // A full store must still answer a repeated send.
    tx.useReserve();
  });
}

/** The conversations that may have open escalations. */
export async function readPointers(store: Store): Promise<readonly string[]> {
  return (await readIntactRows(store, tables.escalationPointer.range())).map(({ parts: [id] }) => id);
}
