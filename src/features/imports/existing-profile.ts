import type { ImportedAccount } from '../../model/imports.js';
import type { Store } from '../../storage/kv/store.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { ProfileRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import { readRecord } from '../../chat/store-access/optimistic.js';
import type { Stored } from '../../chat/store-access/optimistic.js';

/** The profile of an account that can have history: it may be disabled. Throws ACCOUNT_NOT_FOUND. */
export async function existingProfile(
  store: Pick<Store, 'read'>,
  { accountId, username }: ImportedAccount,
): Promise<Stored<ProfileRecord>> {
  const profile = await readRecord(store, tables.profile.key(accountId), tables.profile);
  if (profile?.record.username !== username || profile.record.state === 'deleting')
    throw new ChatError('ACCOUNT_NOT_FOUND', { about: username });
  return profile;
}

/** Number of people whose partitions are read or written at the same time. */
const width = 25;

export async function forEach<T, R>(all: readonly T[], act: (one: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let at = 0; at < all.length; at += width)
    results.push(...(await Promise.all(all.slice(at, at + width).map(act))));
  return results;
}
