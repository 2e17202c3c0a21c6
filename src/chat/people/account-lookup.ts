import type { Check, Entry, Store } from '../../storage/kv/store.js';
import type { Account, Profile } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { AccountRecord, ProfileRecord } from '../tables/tables.js';
import { tables } from '../tables/tables.js';
import { readRecord } from '../store-access/optimistic.js';
import type { Stored } from '../store-access/optimistic.js';
import { transact } from '../store-access/transaction.js';
import type { Transaction } from '../store-access/transaction.js';
import { foldUsername } from './username.js';

type Added = Pick<
  AccountRecord,
  | 'displayName'
  | 'status'
  | 'role'
  | 'silenced'
  | 'hidesPresence'
  | 'hidesTyping'
  | 'hidesReading'
  | 'picture'
>;

const added: Added = {
  displayName: '',
  status: '',
  role: 'member',
  silenced: false,
  hidesPresence: false,
  hidesTyping: false,
  hidesReading: false,
  picture: '',
};

/** Uses the version that programs before schema 3 can read, unless a newer field is in use. */
export function encodeAccount(record: Omit<AccountRecord, keyof Added> & Partial<Added>): Uint8Array {
  const whole = { ...added, ...record };
  const names = Object.keys(added) as (keyof Added)[];
  const isKnown =
    (record.state === 'active' || record.state === 'deleting') &&
    names.every((name) => whole[name] === added[name]);
  return tables.account.encode(whole, isKnown ? 1 : 3);
}

/** The public data of an account. */
export function accountView(record: AccountRecord): Account {
  const { id, username, createTime, displayName, status, picture } = record;
  return {
    id,
    username,
    createTime,
    ...(displayName && { displayName }),
    ...(status && { status }),
    ...(picture && { picture }),
  };
}

export function profileView(record: AccountRecord): Profile {
  const { id, username, displayName, status, createTime, state, picture } = record;
  const shown = picture === '' ? {} : { picture };
  const profile = { accountId: id, username, displayName, status, deleted: false, createTime, ...shown };
  return state === 'disabled' ? { ...profile, disabled: true } : profile;
}

/** The account with this folded username, if it is active. */
export async function findAccount(store: Store, folded: string): Promise<Stored<AccountRecord> | undefined> {
  const account = await readRecord(store, tables.account.key(folded), tables.account);
  return account?.record.state === 'active' ? account : undefined;
}

/** The profile record of an account, if it is active. */
export async function findProfile(
  store: Store,
  accountId: string,
): Promise<Stored<ProfileRecord> | undefined> {
  const [entries] = (await store.read([{ key: tables.profile.key(accountId) }])).results;
  const entry = entries?.[0];
  return entry && activeProfile(entry);
}

/** The profile in an entry, unless its account is being deleted or disabled. */
export function activeProfile({ value, revision }: Entry): Stored<ProfileRecord> | undefined {
  const record = tables.profile.decode(value);
  return record.state === 'active' ? { record, revision } : undefined;
}

/** The caller's own profile record. Throws SESSION_ENDED when the account is gone. */
export async function callerProfile(store: Store, accountId: string): Promise<Stored<ProfileRecord>> {
  const profile = await findProfile(store, accountId);
  if (!profile) throw new ChatError('SESSION_ENDED');
  return profile;
}

/** Makes a commit to the user's partition fail if the account was deleted or disabled in the meantime. */
export function profileCheck(accountId: string, profile: Stored<ProfileRecord>): Check {
  return { key: tables.profile.key(accountId), revision: profile.revision };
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
): Promise<{ folded: string; account: Stored<AccountRecord> }> {
  const profile = await callerProfile(store, accountId);
  const folded = foldUsername(profile.record.username);
  const account = await findAccount(store, folded);
  if (account?.record.id !== accountId) throw new ChatError('SESSION_ENDED');
  return { folded, account };
}
