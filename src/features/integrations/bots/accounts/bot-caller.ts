import type { Caller } from '../../../../chat/context/types.js';
import { findAccount } from '../../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../../chat/people/username.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { Store } from '../../../../storage/kv/store.js';

/** The caller as which a bot's hooks act. Undefined while an administrator has disabled the bot. */
export async function botCaller(store: Store, accountId: string): Promise<Caller | undefined> {
  const profile = await readRow(store, tables.profile.at(accountId));
  const account = profile && (await findAccount(store, foldUsername(profile.record.username)));
  if (account?.record.id !== accountId) return undefined;
  return { accountId, sessionId: '', ...(account.record.silenced && { silenced: true }) };
}
