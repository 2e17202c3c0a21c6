import type { Store } from '../../storage/kv/store.js';
import { findAccount } from '../people/account-lookup.js';
import { foldUsername } from '../people/username.js';
import { readStaff, type Staff } from './staff.js';

/** What the workspace would lose with this account. `staff`: as the commit has read it. */
export type LastOwnerCheck = (
  staff: Staff,
  accountId: string,
) => 'owner' | 'owner with a password' | undefined;

/** For changes that an identity provider asks for. They must leave an owner who can get in when that provider fails. */
export async function lastOwnerCheck(store: Store): Promise<LastOwnerCheck> {
  const before = await readStaff(store);
  const withPassword = new Set<string>();
  for (const id of before.record.accountIds) {
    if (before.roleOf(id) !== 'owner') continue;
    const account = await findAccount(store, foldUsername(before.nameOf(id)));
    if (account?.record.passwordHash) withPassword.add(id);
  }
  return ({ activeOwners }, accountId) => {
    const isLastOf = (ids: readonly string[]): boolean => ids.length === 1 && ids[0] === accountId;
    if (isLastOf(activeOwners)) return 'owner';
    return isLastOf(activeOwners.filter((id) => withPassword.has(id))) ? 'owner with a password' : undefined;
  };
}
