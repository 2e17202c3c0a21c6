import { isId } from '../../../chat/context/ids.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read, readRowPages } from '../../../chat/store-access/read-rows.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { limits } from '../../../storage/kv/limits.js';
import type { Store } from '../../../storage/kv/store.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import type { Lookup, UserAttributes } from './resources.js';
import { hashOf, scimTables, type UserRecord } from './tables.js';

type UserRow = RowOf<typeof scimTables.user>;

export type User = { readonly record: UserRecord; readonly account: AccountRecord };

/** The characters of ids, in the order of keys. */
const initials = '-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz';

export function attributesOf(record: Pick<UserRecord, 'attributes'>): UserAttributes {
  return JSON.parse(record.attributes) as UserAttributes;
}

/** The person's main address: the primary one, the one for work, the first one, or else the `userName`. */
export function addressOf({ emails = [], userName }: UserAttributes): string | undefined {
  const chosen = [
    emails.find((one) => one.primary),
    emails.find((one) => one.type?.toLowerCase() === 'work'),
  ];
  return [...chosen, ...emails, { value: userName }]
    .map((one) => mailAddress(one?.value ?? ''))
    .find(Boolean);
}

export function nameRow(userName: string) {
  return scimTables.name.at(hashOf('userName', userName));
}

export function indexRows(accountId: string, { externalId, displayName, emails = [] }: UserAttributes) {
  const hashes = [
    ...(externalId === undefined ? [] : [hashOf('externalId', externalId)]),
    ...(displayName === undefined ? [] : [hashOf('displayName', displayName)]),
    ...emails.map(({ value = '' }) => hashOf('emails.value', value)),
  ];
  return [...new Set(hashes)].map((hash) => scimTables.index.at(hash, accountId));
}

/** Replaces a user with its indexes. `after` undefined: removes it. */
export function writeUser(
  tx: Transaction,
  id: string,
  before: UserRecord | undefined,
  after: UserRecord | undefined,
): void {
  const rowsOf = (record: UserRecord | undefined) =>
    record ? [nameRow(attributesOf(record).userName), ...indexRows(id, attributesOf(record))] : [];
  const kept = rowsOf(after);
  for (const row of rowsOf(before))
    if (!kept.some(({ key }) => Buffer.compare(key, row.key) === 0)) tx.delete(row);
  if (!after) return tx.delete(scimTables.user.at(id));
  const attributes = attributesOf(after);
  tx.put(scimTables.user.at(id), after, { erase: before !== undefined });
  tx.put(nameRow(attributes.userName), { id });
  for (const row of indexRows(id, attributes)) tx.put(row, {});
}

/** In the order of their ids. */
export async function findUsers(store: Store, lookups: readonly Lookup[]): Promise<readonly User[]> {
  const ids = new Set<string>();
  for (const [path, value] of lookups) {
    const [name, entries = []] = await read(store, [
      path === 'userName' ? nameRow(value) : undefined,
      path === 'userName' || path === 'id' ? undefined : scimTables.index.range(hashOf(path, value)),
    ]);
    if (path === 'id' && isId(value)) ids.add(value);
    if (name) ids.add(name.record.id);
    for (const { parts } of entries) ids.add(parts[1]);
  }
  const rows = await read(
    store,
    [...ids].sort().map((id) => scimTables.user.at(id)),
  );
  return withAccounts(
    store,
    rows.filter((row) => row !== undefined),
  );
}

/** Ids are random, so counting by their first character leaves only a 64th of the users to skip. */
export async function readUserPage(store: Store, offset: number, count: number): Promise<readonly User[]> {
  let [low, high, skipped] = [0, initials.length, 0];
  while (offset > 0 && high - low > 1) {
    const middle = (low + high) >> 1;
    const before = await store.count(scimTables.user.between([''], [initials.charAt(middle)]));
    if (before <= offset) [low, skipped] = [middle, before];
    else high = middle;
  }
  const rows: UserRow[] = [];
  const end = offset - skipped + count;
  const range = scimTables.user.between([initials.charAt(low)], ['~']);
  for await (const page of readRowPages(store, range, Math.min(end + 1, limits.readEntries))) {
    if (rows.push(...page) >= end) break;
  }
  return withAccounts(store, rows.slice(offset - skipped, end));
}

/** Leaves out users whose accounts are being created or deleted. */
async function withAccounts(store: Store, rows: readonly UserRow[]): Promise<readonly User[]> {
  const accounts = await read(
    store,
    rows.map(({ record }) => tables.account.at(foldUsername(record.username))),
  );
  return rows.flatMap(({ parts: [id], record }, i) => {
    const account = accounts[i]?.record;
    return account?.id === id && isLiving(account) ? [{ record, account }] : [];
  });
}

export function isLiving({ state }: AccountRecord): boolean {
  return state === 'active' || state === 'disabled';
}
