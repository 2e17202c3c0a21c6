import type { Store } from '../../storage/kv/store.js';
import type { Suspension } from '../context/types.js';
import { tables } from '../tables/tables.js';
import { read } from '../store-access/read-rows.js';
import { deleteRows } from '../store-access/transaction.js';

/** A suspended person's role, password, invitations and scheduled messages stay stored, but have no effect. */
export async function isSuspended(store: Pick<Store, 'read'>, accountId: string): Promise<boolean> {
  return (await readSuspensions(store, [accountId])).size > 0;
}

/** The suspensions of these accounts, by account id. */
export async function readSuspensions(
  store: Pick<Store, 'read'>,
  accountIds: readonly string[],
): Promise<ReadonlyMap<string, Suspension>> {
  const rows = await read(
    store,
    accountIds.map((id) => tables.suspension.at(id)),
  );
  return new Map(rows.filter((row) => row !== undefined).map((row) => [row.parts[0], row.record]));
}

/** For an account that is being deleted. Idempotent. */
export async function forgetSuspension(store: Store, accountId: string): Promise<void> {
  if (await isSuspended(store, accountId)) await deleteRows(store, [tables.suspension.at(accountId)]);
}
