import { clearRange } from '../../../../chat/store-access/clear-range.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { Store } from '../../../../storage/kv/store.js';
import { mailTables } from './mail-tables.js';

/** Deletes an account's email addresses. Idempotent. */
export async function forgetMail(store: Store, accountId: string): Promise<void> {
  // The code goes first, because entering it would store the address again.
  await clearRange(store, mailTables.code.startingWith(accountId));
  await clearRange(store, mailTables.box.startingWith(accountId));
}

/** Call this after storing an address. That commit can't check the account, which is in another partition. */
export async function forgetMailIfDeleted(store: Store, accountId: string): Promise<void> {
  const profile = await readRow(store, tables.profile.at(accountId));
  if (!profile || profile.record.state === 'deleting') await forgetMail(store, accountId);
}
