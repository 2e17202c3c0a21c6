import type { ChatContext } from '../../../chat/context/chat-context.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { foldUsername } from '../../../chat/people/username.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import { plainAccount } from '../../../chat/tables/account-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { botMark } from '../../../model/bots.js';
import type { Store } from '../../../storage/kv/store.js';

/**
 * Creates what is missing of Holdfast's own account, and returns its username. It is a bot without a `bot` row, so no channel
 * owner can give it a token or remove it. The profile is written first, and decides the name if two nodes race. Throws
 * ACCOUNT_DISABLED if an older version has disabled the account.
 */
export async function provideSender({ store, now }: ChatContext): Promise<string> {
  const place = tables.profile.at(systemAccountId);
  return optimistically(async () => {
    const stored = await readRow(store, place);
    const known = stored?.record.username;
    if (stored && stored.record.state !== 'active')
      throw new ChatError('ACCOUNT_DISABLED', { about: stored.record.username });
    const holder = known === undefined ? undefined : await holderOf(store, known);
    if (holder === systemAccountId) return known;
    const username = known !== undefined && holder === undefined ? known : await freeName(store);
    const profile = { username, createTime: stored?.record.createTime ?? now(), state: 'active' } as const;
    const noted = await tryTransact(store, (tx) => {
      tx.check(place, stored);
      if (username !== known) tx.put(place, profile);
      tx.useReserve();
    });
    if (!noted.ok) return undefined;
    const account = tables.account.at(foldUsername(username));
    const created = await tryTransact(store, (tx) => {
      tx.check(account, undefined);
      tx.put(account, { ...plainAccount, ...profile, id: systemAccountId, passwordHash: '', role: 'guest' });
      tx.useReserve();
    });
    return created.ok ? username : undefined;
  });
}

/** A bot from before the name was reserved keeps it. */
async function freeName(store: Store): Promise<string> {
  for (let i = 1; ; i += 1) {
    const name = `Holdfast${i === 1 ? '' : `-${i}`}${botMark}`;
    if ((await holderOf(store, name)) === undefined) return name;
  }
}

async function holderOf(store: Store, username: string): Promise<string | undefined> {
  return (await readRow(store, tables.account.at(foldUsername(username))))?.record.id;
}
