import type { Store } from '../../storage/kv/store.js';
import type { Suspension } from '../context/types.js';
import { tables } from '../tables/tables.js';
import { serviceTables } from '../tables/service-tables.js';
import { readAll } from '../store-access/read-all.js';

/** A suspended person's role, password, invitations and scheduled messages stay stored, but have no effect. */
export async function isSuspended(store: Pick<Store, 'read'>, accountId: string): Promise<boolean> {
  return (await readSuspensions(store, [accountId])).size > 0;
}

/** The suspensions of these accounts, by account id. */
export async function readSuspensions(
  store: Pick<Store, 'read'>,
  accountIds: readonly string[],
): Promise<ReadonlyMap<string, Suspension>> {
  const suspensions = new Map<string, Suspension>();
  if (accountIds.length === 0) return suspensions;
  const requests = accountIds.map((id) => ({ key: tables.suspension.key(id) }));
  const results = await readAll(store, requests);
  for (const [i, id] of accountIds.entries()) {
    const entry = results[i]?.[0];
    if (entry) suspensions.set(id, serviceTables.suspension.decode(entry.value));
  }
  return suspensions;
}

/** For an account that is being deleted. Idempotent. */
export async function forgetSuspension(store: Store, accountId: string): Promise<void> {
  if (!(await isSuspended(store, accountId))) return;
  const key = tables.suspension.key(accountId);
  await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
}
