import type { Bot } from '../../../model/bots.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Caller, Conversation } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { CreateGroupRequest, Groups } from '../../../chat/groups/groups.js';
import type { Accesses } from '../../../chat/membership/access.js';
import { readOwnGroups } from '../../../chat/membership/own-groups.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { botHomes } from '../../../chat/people/bot-homes.js';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { applied, optimistically, readRecord } from '../../../chat/store-access/optimistic.js';
import { botReasons } from '../reasons.js';
import { storedBot } from '../tables.js';
import { maxBots } from './bot-accounts.js';
import { groupBots } from './group-bots.js';

export type SharingDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly groups: Pick<Groups, 'create' | 'leave' | 'setRole'>;
};

/** Bots outside their home groups. `BotStore` checks who may ask for this. */
export class BotSharing {
  constructor(private readonly parts: SharingDependencies) {}

  /** By name, as other groups see them. */
  async available(): Promise<readonly Bot[]> {
    const { store } = this.parts.context;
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
    const { store } = this.parts.context;
    const key = tables.bot.key(homeId, foldUsername(username));
    await optimistically(async () => {
      const row = await readRecord(store, key, tables.bot);
      if (!row) throw new ChatError(botReasons.BOT_NOT_FOUND);
      const value = tables.bot.encode(storedBot({ ...row.record, available }));
      const checks = [{ key, revision: row.revision }];
      return applied(
        await store.commit({ reserve: !available, checks, writes: [{ type: 'put', key, value }] }),
      );
    });
  }

  /** Lists a bot among those of a group that is not its home. Throws BOTS_TOO_MANY. */
  async register(
    groupId: string,
    { accountId, username, createTime }: Pick<Bot, 'accountId' | 'username' | 'createTime'>,
  ): Promise<void> {
    const { store } = this.parts.context;
    const key = tables.bot.key(groupId, foldUsername(username));
    await optimistically(async () => {
      const [[row] = [], all = []] = (await store.read([{ key }, tables.bot.range(groupId)])).results;
      if (row && tables.bot.decode(row.value).accountId === accountId) return true;
      if (!row && all.length >= maxBots) throw new ChatError(botReasons.BOTS_TOO_MANY);
      const value = tables.bot.encode(
        storedBot({ accountId, username, createTime, resolves: false, external: true }),
      );
      const checks = [{ key, revision: row?.revision ?? null }];
      return applied(await store.commit({ checks, writes: [{ type: 'put', key, value }] }));
    });
  }

  /** Takes a bot out of all other groups, so that their consent does not pass to a later bot of its name. */
  async recall(homeId: string, bot: Pick<Bot, 'accountId' | 'username' | 'available'>): Promise<void> {
    const { context, accesses, groups } = this.parts;
    const { accountId } = bot;
    if (bot.available) await this.setAvailable(homeId, bot, false);
    for (const { id } of (await readOwnGroups(context.store, accesses, accountId)).groups)
      if (id !== homeId) await groups.leave({ accountId, sessionId: '' }, id);
  }

  async createGroup(bot: Caller, request: CreateGroupRequest): Promise<Conversation> {
    const { context, groups } = this.parts;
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
