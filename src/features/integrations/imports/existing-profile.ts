import type { ImportedAccount } from '../../../model/imports.js';
import type { Store } from '../../../storage/kv/store.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { RowOf, RowRef } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { KeyPart } from '../../../storage/kv/key-codec.js';

/** The profile of an account that can have history: it may be disabled. Throws ACCOUNT_NOT_FOUND. */
export async function existingProfile(
  store: Pick<Store, 'read'>,
  { accountId, username }: ImportedAccount,
): Promise<RowOf<typeof tables.profile>> {
  const profile = await readRow(store, tables.profile.at(accountId));
  if (profile?.record.username !== username || profile.record.state === 'deleting')
    throw new ChatError('ACCOUNT_NOT_FOUND', { about: username });
  return profile;
}

/** Changes a person's entry for a conversation, and returns it. A missing entry is created from `blank`. */
export async function changeEntry<K extends KeyPart[], T>(
  store: Store,
  person: ImportedAccount,
  place: RowRef<K, T>,
  blank: T,
  change: (entry: T) => T = (entry) => entry,
): Promise<T> {
  return transact(store, async (tx) => {
    const [profile, stored] = await Promise.all([existingProfile(store, person), tx.readRow(place)]);
    tx.check(profile, profile);
    const entry = change(stored?.record ?? blank);
    if (entry !== stored?.record) tx.put(place, entry);
    return entry;
  });
}

/** Number of people whose partitions are read or written at the same time. */
const width = 25;

export async function forEach<T, R>(all: readonly T[], act: (one: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let at = 0; at < all.length; at += width)
    results.push(...(await Promise.all(all.slice(at, at + width).map(act))));
  return results;
}
