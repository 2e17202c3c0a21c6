import type { Caller } from '../../../src/chat/context/types.js';
import { transact } from '../../../src/chat/store-access/transaction.js';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Store } from '../../../src/storage/kv/store.js';

/** Stores the schedule `primary`, in which this person is always on call. Without a person, nobody is. */
export async function putOnCall(store: Store, person?: Caller): Promise<void> {
  const layers = person ? ([[[person.accountId], '2020-01-06T00:00', 24, []]] as const) : [];
  const record = { name: 'primary', timeZone: 'UTC', layers, ownerIds: [], version: 1, lastOverride: 0 };
  await transact(store, (tx) => tx.put(tables.schedule.at('primary'), record));
}
