import type { Store } from '../../storage/kv/store.js';
import type { Account, Caller, Profile, Time } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { read, readRow } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import { transact, type Transaction } from '../store-access/transaction.js';
import type { AccountRecord } from '../tables/account-tables.js';
import type { RowOf } from '../tables/table.js';
import { foldUsername } from './username.js';

export type AccountRow = RowOf<typeof tables.account>;
export type ProfileRow = RowOf<typeof tables.profile>;
export type Reader = Pick<Caller, 'accountId' | 'guest'>;

/** The public data of an account. An expired status stays in the record, so that its end needs no write. */
export function accountView(record: AccountRecord, now: Time): Account {
  const { id, username, createTime, displayName, status, statusExpireTime, picture, title, timeZone } =
    record;
  const hasStatus = status !== '' && (statusExpireTime === 0 || statusExpireTime > now);
  return {
    id,
    username,
    createTime,
    ...(displayName && { displayName }),
    ...(hasStatus && { status, ...(statusExpireTime > 0 && { statusExpireTime }) }),
    ...(picture && { picture }),
    ...(title && { title }),
    ...(timeZone && { timeZone }),
  };
}

export function profileView(record: AccountRecord, now: Time): Profile {
  const { id, displayName = '', status = '', ...rest } = accountView(record, now);
  const profile = { ...rest, accountId: id, displayName, status, deleted: false };
  return record.state === 'disabled' ? { ...profile, disabled: true } : profile;
}

/** What a reader may see of an account. Guests are outsiders, so they don't learn other people's titles and time zones. */
export function seenBy(reader: Reader | undefined, record: AccountRecord): AccountRecord {
  return reader?.guest && reader.accountId !== record.id ? { ...record, title: '', timeZone: '' } : record;
}

/** The account with this folded username, if it is active. */
export async function findAccount(store: Store, folded: string): Promise<AccountRow | undefined> {
  const account = await readRow(store, tables.account.at(folded));
  return account?.record.state === 'active' ? account : undefined;
}

/** The profile record of an account, if it is active. */
export async function findProfile(store: Store, accountId: string): Promise<ProfileRow | undefined> {
  return activeProfile(await readRow(store, tables.profile.at(accountId)));
}

/** Undefined if the account is being deleted or disabled. */
export function activeProfile(profile: ProfileRow | undefined): ProfileRow | undefined {
  return profile?.record.state === 'active' ? profile : undefined;
}

/** The accounts with the usernames of these ids. Compare the ids: the name of a deleted account may belong to another one by now. */
export async function readAccounts(
  store: Pick<Store, 'read'>,
  ids: readonly string[],
): Promise<AccountRow[]> {
  const profiles = await read(
    store,
    ids.map((id) => tables.profile.at(id)),
  );
  const names = profiles.flatMap((profile) => profile?.record.username ?? []);
  const accounts = await read(
    store,
    names.map((name) => tables.account.at(foldUsername(name))),
  );
  return accounts.filter((account) => account !== undefined);
}

/** The caller's own profile record. Throws SESSION_ENDED when the account is gone. */
export async function callerProfile(store: Store, accountId: string): Promise<ProfileRow> {
  const profile = await findProfile(store, accountId);
  if (!profile) throw new ChatError('SESSION_ENDED');
  return profile;
}

/**
 * `transact` for the caller's own partition: nothing is written once the account is deleted or disabled. Throws
 * SESSION_ENDED then.
 */
export async function transactAs<T>(
  store: Store,
  accountId: string,
  work: (tx: Transaction) => T | Promise<T>,
): Promise<T> {
  return transact(store, async (tx) => {
    tx.check(tables.profile.at(accountId), await callerProfile(store, accountId));
    return work(tx);
  });
}

/** The caller's own account. Throws SESSION_ENDED when it is gone. */
export async function callerAccount(
  store: Store,
  accountId: string,
): Promise<{ folded: string; account: AccountRow }> {
  const profile = await callerProfile(store, accountId);
  const folded = foldUsername(profile.record.username);
  const account = await findAccount(store, folded);
  if (account?.record.id !== accountId) throw new ChatError('SESSION_ENDED');
  return { folded, account };
}
