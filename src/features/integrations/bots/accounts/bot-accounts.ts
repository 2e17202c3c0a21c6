import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { newAccountId } from '../../../../chat/context/ids.js';
import { isSystemName } from '../../../../chat/context/system-ids.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { findBotHome } from '../../../../chat/people/bot-homes.js';
import { foldUsername } from '../../../../chat/people/username.js';
import { optimistically } from '../../../../chat/store-access/optimistic.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { deleteRows, transact, tryTransact } from '../../../../chat/store-access/transaction.js';
import { plainAccount } from '../../../../chat/tables/account-tables.js';
import type { BotRecord } from '../../../../chat/tables/bot-tables.js';
import { tables } from '../../../../chat/tables/tables.js';
import { maxBotName, botMark, isBot, unmarked } from '../../../../model/bots.js';
import { namePattern } from '../../../../model/limits.js';
import { botReasons } from '../reasons.js';

export const maxBots = 100;
/** Milliseconds for which a record without a profile belongs to a creation that may still be running. */
const pendingTime = 600_000;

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
  const [place, accountPlace] = [tables.bot.at(groupId, folded), tables.account.at(folded)];
  return optimistically(async () => {
    const [row, account, all] = await read(store, [place, accountPlace, tables.bot.range(groupId)]);
    const bot = row?.record;
    if (account) {
      if (account.record.id !== bot?.accountId || bot.external || account.record.state !== 'active')
        throw new ChatError(botReasons.BOT_NAME_TAKEN);
      return bot;
    }
    if (isSystemName(unmarked(username))) throw new ChatError(botReasons.BOT_NAME_TAKEN);
    if (!row && all.length >= maxBots) throw new ChatError(botReasons.BOTS_TOO_MANY);
    const profile = bot && (await readRow(store, tables.profile.at(bot.accountId)));
    // Otherwise, the id may be that of an account which an administrator has deleted.
    const isBegun =
      bot !== undefined &&
      !bot.external &&
      (profile ? profile.record.state === 'active' : isPending(bot, now()));
    const made = isBegun
      ? bot
      : { accountId: newAccountId(random), username, createTime: now(), resolves: false };
    const active = { username: made.username, createTime: made.createTime, state: 'active' } as const;
    if (!isBegun || !profile) {
      const noted = await tryTransact(store, (tx) => {
        tx.check(place, row);
        tx.put(place, made);
      });
      if (!noted.ok) return undefined;
      await tryTransact(store, (tx) => {
        tx.check(tables.profile.at(made.accountId), undefined);
        tx.put(tables.profile.at(made.accountId), active);
      });
    }
    // After a long pause, another request may be replacing the record. This write stops it, or else the profile must be deleted.
    const isListed = await transact(store, async (tx) => {
      const current = await tx.readRow(place);
      if (current?.record.accountId !== made.accountId || current.record.createTime !== made.createTime)
        return false;
      tx.put(place, current.record);
      return true;
    });
    if (!isListed) {
      await deleteRows(store, [tables.profile.at(made.accountId)]);
      return undefined;
    }
    const created = await tryTransact(store, (tx) => {
      tx.check(accountPlace, undefined);
      // A guest can't inherit a group.
      tx.put(accountPlace, {
        ...plainAccount,
        ...active,
        id: made.accountId,
        passwordHash: '',
        role: 'guest',
      });
    });
    return created.ok ? made : undefined;
  });
}

/** For an account that is being deleted. Backdates a new bot's record, so that no creation uses its id again. Idempotent. */
export async function retireBotId({ store, now }: ChatContext, accountId: string): Promise<void> {
  const profile = await readRow(store, tables.profile.at(accountId));
  if (!profile || !isBot(profile.record.username)) return;
  const home = await findBotHome(store, accountId);
  // The sweep is about to delete the record of a deleted group.
  if (!home || (await readRow(store, tables.groupHead.at(home.groupId)))?.record.closed) return;
  await transact(store, async (tx) => {
    const row = await tx.readRow(tables.bot.at(home.groupId, foldUsername(home.username)));
    if (row?.record.accountId !== accountId || !isPending(row.record, now())) return;
    tx.put(row, { ...row.record, createTime: 0 });
    tx.useReserve();
  });
}

function isPending({ createTime }: BotRecord, now: number): boolean {
  return now - createTime < pendingTime;
}
