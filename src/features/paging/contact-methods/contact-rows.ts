import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { defaultPagingSettings, type PagingSettings } from '../../../model/content/contact-methods.js';
import type { Store } from '../../../storage/kv/store.js';
import { contactTables, type ContactsRecord, type StoredMethod } from './tables.js';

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

/** ntfy accepts a page for a topic that nobody has subscribed to, so a topic is verified only for its server. */
export function hasMoved({ server }: StoredMethod, ntfyUrl: string | undefined): boolean {
  return server !== undefined && ntfyUrl !== undefined && server !== ntfyUrl;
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

/** For an ntfy topic that 0.5.0 or an import has added. Does nothing if the method names its server. */
export async function noteServer(
  store: Store,
  accountId: string,
  method: StoredMethod,
  server: string,
): Promise<void> {
  if (method.kind === 'ntfy' && method.server === undefined)
    await updateMethod(store, accountId, method.id, (one) =>
      one.server === undefined ? { server } : undefined,
    );
}
