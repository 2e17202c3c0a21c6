import { maxBotName, botMark, unmarked } from '../../../model/bots.js';
import { namePattern } from '../../../model/limits.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { newAccountId } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { encodeAccount } from '../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { BotRecord } from '../../../chat/tables/bot-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { applied, optimistically, readRecord } from '../../../chat/store-access/optimistic.js';
import { botReasons } from '../reasons.js';
import { storedBot } from '../tables.js';

export const maxBots = 100;

/** The username for a name with or without the mark. Throws BOT_NAME_INVALID. */
export function botUsername(name: string): string {
  const bare = unmarked(name);
  if (bare.length > maxBotName || !namePattern.test(bare)) throw new ChatError(botReasons.BOT_NAME_INVALID);
  return `${bare}${botMark}`;
}

/**
 * Returns the group's bot of this name, and creates what is missing of it: its record, its profile and its account, in this
 * order. So an interrupted call can be repeated, and the record leads to all that has to be deleted with the group.
 * Throws BOT_NAME_TAKEN or BOTS_TOO_MANY.
 */
export async function provideBot(
  context: ChatContext,
  groupId: string,
  username: string,
): Promise<BotRecord> {
  const { store, now, random } = context;
  const folded = foldUsername(username);
  const [key, accountKey] = [tables.bot.key(groupId, folded), tables.account.key(folded)];
  return optimistically(async () => {
    const { results } = await store.read([{ key }, { key: accountKey }, tables.bot.range(groupId)]);
    const [[row] = [], [stored] = [], all = []] = results;
    const bot = row && tables.bot.decode(row.value);
    if (stored) {
      const account = tables.account.decode(stored.value);
      if (account.id !== bot?.accountId || bot.external || account.state !== 'active')
        throw new ChatError(botReasons.BOT_NAME_TAKEN);
      return bot;
    }
    if (!row && all.length >= maxBots) throw new ChatError(botReasons.BOTS_TOO_MANY);
    const profile = bot && (await readRecord(store, tables.profile.key(bot.accountId), tables.profile));
    // Without a profile, the id may be that of an account which an administrator has deleted.
    const isBegun = bot !== undefined && !bot.external && profile?.record.state === 'active';
    const made = isBegun
      ? bot
      : { accountId: newAccountId(random), username, createTime: now(), resolves: false };
    const { accountId: id, createTime } = made;
    if (!isBegun) {
      const checks = [{ key, revision: row?.revision ?? null }];
      const noted = await store.commit({
        checks,
        writes: [{ type: 'put', key, value: tables.bot.encode(storedBot(made)) }],
      });
      if (!noted.ok) return undefined;
      const value = tables.profile.encode({ username, createTime, state: 'active' });
      await store.commit({ checks: [], writes: [{ type: 'put', key: tables.profile.key(id), value }] });
    }
    // A guest can't inherit a group.
    const account = { id, username: made.username, createTime, passwordHash: '', role: 'guest' } as const;
    const value = encodeAccount({ ...account, state: 'active' });
    const checks = [{ key: accountKey, revision: null }];
    return applied(await store.commit({ checks, writes: [{ type: 'put', key: accountKey, value }] })) && made;
  });
}
