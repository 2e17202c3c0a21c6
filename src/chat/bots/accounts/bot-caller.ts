import type { Store } from '../../../storage/kv/store.js';
import type { Caller } from '../../context/types.js';
import { findAccount } from '../../people/account-lookup.js';
import { foldUsername } from '../../people/username.js';
import { records } from '../../records/records.js';
import { readRecord } from '../../store-access/optimistic.js';
import { keys } from '../../store-keys/keys.js';

/** The caller as which a bot's hooks act. Undefined while an administrator has disabled the bot. */
export async function botCaller(store: Store, accountId: string): Promise<Caller | undefined> {
  const profile = await readRecord(store, keys.profile(accountId), records.profile);
  const account = profile && (await findAccount(store, foldUsername(profile.record.username)));
  if (account?.record.id !== accountId) return undefined;
  return { accountId, sessionId: '', ...(account.record.silenced && { silenced: true }) };
}
