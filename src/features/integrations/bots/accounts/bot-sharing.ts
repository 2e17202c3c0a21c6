import type { Core } from '../../../../chat/chat-host.js';
import type { Caller, Conversation } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import type { CreateGroupRequest } from '../../../../chat/groups/groups.js';
import { readOwnGroups } from '../../../../chat/membership/own-groups.js';
import { callerProfile, findProfile } from '../../../../chat/people/account-lookup.js';
import { botHomes } from '../../../../chat/people/bot-homes.js';
import { foldUsername } from '../../../../chat/people/username.js';
import { transact } from '../../../../chat/store-access/transaction.js';
import type { BotRecord } from '../../../../chat/tables/bot-tables.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { Bot } from '../../../../model/bots.js';
import { botReasons } from '../reasons.js';
import { maxBots } from './bot-accounts.js';
import { groupBots } from './group-bots.js';

/** Bots outside their home groups. `Bots` checks who may ask for this. */
export class BotSharing {
  constructor(private readonly core: Pick<Core, 'context' | 'accesses' | 'groups'>) {}

  /** By name, as other groups see them. */
  async available(): Promise<readonly Bot[]> {
    const { store } = this.core.context;
    const homes = new Set<string>();
    for await (const { available, groupId } of botHomes(store)) if (available) homes.add(groupId);
    const bots: Bot[] = [];
    for (const groupId of homes) bots.push(...(await groupBots(store, groupId)));
    return bots
      .filter(({ available }) => available)
      .map((bot) => ({ ...bot, external: true, reads: true, commands: [], tokens: [], hooks: [] }))
      .sort((one, other) => (foldUsername(one.username) < foldUsername(other.username) ? -1 : 1));
  }

  async setAvailable(homeId: string, { username }: Pick<Bot, 'username'>, available: boolean): Promise<void> {
    await transact(this.core.context.store, async (tx) => {
      const row = await tx.readRow(tables.bot.at(homeId, foldUsername(username)));
      if (!row) throw new ChatError(botReasons.BOT_NOT_FOUND);
      tx.put(row, { ...row.record, available });
      if (!available) tx.useReserve();
    });
  }

  /** Lists a bot among those of a group that is not its home. Throws BOTS_TOO_MANY or BOT_NOT_AVAILABLE. */
  async register(
    groupId: string,
    { accountId, username, createTime }: Pick<Bot, 'accountId' | 'username' | 'createTime'>,
  ): Promise<void> {
    const place = tables.bot.at(groupId, foldUsername(username));
    const { store } = this.core.context;
    await transact(store, async (tx) => {
      const [row, all] = await tx.read([place, tables.bot.range(groupId)]);
      if (row?.record.accountId === accountId) return;
      // One of two bots with the same name was deleted. If it's this one, the other keeps its row.
      if (row && !(await findProfile(store, accountId))) throw new ChatError(botReasons.BOT_NOT_AVAILABLE);
      if (!row && all.length >= maxBots) throw new ChatError(botReasons.BOTS_TOO_MANY);
      tx.put(place, { accountId, username, createTime, resolves: false, external: true });
    });
  }

  /** Takes a bot out of all other groups, so that their consent does not pass to a later bot of its name. */
  async recall(homeId: string, bot: Pick<BotRecord, 'accountId' | 'username' | 'available'>): Promise<void> {
    const { context, accesses, groups } = this.core;
    const { accountId } = bot;
    if (bot.available) await this.setAvailable(homeId, bot, false);
    for (const { id } of (await readOwnGroups(context.store, accesses, accountId)).groups)
      if (id !== homeId) await groups.leave({ accountId, sessionId: '' }, id);
  }

  async createGroup(bot: Caller, request: CreateGroupRequest): Promise<Conversation> {
    const { context, groups } = this.core;
    if (bot.scope !== 'manage' || bot.reach !== 'all') throw new ChatError(botReasons.BOT_REACH_DENIED);
    const { record } = await callerProfile(context.store, bot.accountId);
    const group = await groups.create(bot, { ...request, unnamed: false });
    await this.register(group.id, { ...record, accountId: bot.accountId });
    const [username] = request.usernames;
    return username === undefined
      ? group
      : groups.setRole(bot, { conversationId: group.id, username, role: 'owner' });
  }
}
