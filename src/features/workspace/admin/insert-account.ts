import { foldUsername } from '../../../chat/people/username.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import { plainAccount, type AccountRecord } from '../../../chat/tables/account-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import type { CommitResult, Store } from '../../../storage/kv/store.js';

type NewAccountRecord = Omit<AccountRecord, keyof typeof plainAccount | 'state'> &
  Partial<Pick<AccountRecord, 'role' | 'displayName'>>;

/**
 * Fails if the name is taken; the caller then deletes the profile. The profile is written first, so that every account
 * that can be found has one. A profile that a crash leaves without its account is never found.
 */
export async function insertAccount(store: Store, account: NewAccountRecord): Promise<CommitResult> {
  const { id, username, createTime } = account;
  await tryTransact(store, (tx) => {
    tx.check(tables.profile.at(id), undefined);
    tx.put(tables.profile.at(id), { username, createTime, state: 'active' });
  });
  const place = tables.account.at(foldUsername(username));
  return tryTransact(store, (tx) => {
    tx.check(place, undefined);
    tx.put(place, { ...plainAccount, ...account, state: 'active' });
  });
}
