import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { defaultPagingSettings } from '../../../model/content/contact-methods.js';
import type { PagingSettings } from '../../../model/content/contact-methods.js';
import type { Store } from '../../../storage/kv/store.js';
import { contactTables } from './tables.js';
import type { ContactsRecord, StoredMethod } from './tables.js';

type Reader = Pick<Store, 'read'>;

export const noContacts: ContactsRecord = { methods: [], withText: true, language: 'en' };

/** A method with its owner. */
export type Recipient = Pick<ContactsRecord, 'withText' | 'language'> & {
  readonly accountId: string;
  readonly method: StoredMethod;
};

export async function readContacts(store: Reader, accountId: string): Promise<ContactsRecord> {
  return (await readRow(store, contactTables.contacts.at(accountId)))?.record ?? noContacts;
}

export async function readPagingSettings(store: Reader): Promise<PagingSettings> {
  return (await readRow(store, contactTables.settings.at()))?.record ?? defaultPagingSettings;
}

export function verifiedIn({ methods }: ContactsRecord): readonly StoredMethod[] {
  return methods.filter(({ state }) => state !== 'unverified');
}

export function recipientsIn(accountId: string, contacts: ContactsRecord): readonly Recipient[] {
  const { withText, language } = contacts;
  return verifiedIn(contacts).map((method) => ({ accountId, method, withText, language }));
}

/** The verified methods of the whole workspace. */
export async function readAllRecipients(store: Reader): Promise<readonly Recipient[]> {
  const rows = await readRows(store, contactTables.contacts.range());
  return rows.flatMap(({ parts: [accountId], record }) => recipientsIn(accountId, record));
}

/** Returns the record afterwards, or undefined if the method is gone or `change` has returned undefined. */
export async function updateMethod(
  store: Store,
  accountId: string,
  methodId: string,
  change: (method: StoredMethod) => Partial<StoredMethod> | undefined,
): Promise<ContactsRecord | undefined> {
  return transact(store, async (tx) => {
    const row = await tx.readRow(contactTables.contacts.at(accountId));
    const method = row?.record.methods.find(({ id }) => id === methodId);
    const changed = method && change(method);
    if (!row || !changed) return undefined;
    const methods = row.record.methods.map((one) => (one === method ? { ...one, ...changed } : one));
    tx.put(row, { ...row.record, methods });
    tx.useReserve();
    return { ...row.record, methods };
  });
}
