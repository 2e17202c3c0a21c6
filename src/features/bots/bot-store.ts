import { commandPattern, hookEvents } from '../../model/bots.js';
import type { Bot, BotChange, HookSettings, NewBotToken } from '../../model/bots.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import { newSessionToken } from '../../chat/auth/sessions/session-token.js';
import { requireDeviceName } from '../../chat/auth/sessions/sessions.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Caller, Conversation } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { CreateGroupRequest } from '../../chat/groups/groups.js';
import type { Accesses, GroupAccess } from '../../chat/membership/access.js';
import { authorize } from '../../chat/membership/group-permissions.js';
import { findAccount, findProfile, profileCheck } from '../../chat/people/account-lookup.js';
import { requireMember, assertNotSilenced } from '../../chat/people/restrictions.js';
import { foldUsername } from '../../chat/people/username.js';
import { tables } from '../../chat/tables/tables.js';
import { applied, optimistically, readRecord } from '../../chat/store-access/optimistic.js';
import { firstSchemaWith, requireSchema } from '../../chat/store-access/schema.js';
import { botUsername, provideBot } from './accounts/bot-accounts.js';
import { hookName, tokenName } from './accounts/bot-audit-log.js';
import type { BotAuditLog } from './accounts/bot-audit-log.js';
import { noteMaker } from './accounts/bot-makers.js';
import type { BotMembers } from './accounts/bot-members.js';
import type { BotProfiles } from './accounts/bot-profile.js';
import type { BotSharing } from './accounts/bot-sharing.js';
import { encodeToken } from './accounts/bot-tokens.js';
import type { BotOwner, BotRequest, Bots, HookRequest } from './accounts/bots.js';
import { groupBots, hookView, storedHook } from './accounts/group-bots.js';
import type { HookClient } from './outgoing-hooks/hook-client.js';
import { botReasons } from './reasons.js';
import { botTables } from './tables.js';
import type { HookRecord } from './tables.js';

export const maxTokens = 10;
export const maxHooks = 50;

/** A hook that has sent nothing yet, and has no trouble. */
export const freshHook = {
  ...{ lastNumber: 0, queue: [], failTime: 0, retryTime: 0, problem: '', stopped: false },
  ...{ botRun: 0, botTime: 0 },
} as const;

export class BotStore implements Bots {
  constructor(
    private readonly context: ChatContext,
    private readonly accesses: Accesses,
    private readonly members: BotMembers,
    private readonly sessions: Pick<SessionStore, 'endAll' | 'revoke'>,
    private readonly caller: Pick<HookClient, 'accepts'>,
    private readonly log: BotAuditLog,
    private readonly sharing: BotSharing,
    private readonly profiles: BotProfiles,
  ) {}

  async create(caller: BotOwner, { conversationId: groupId, name }: BotRequest): Promise<Bot> {
    assertNotSilenced(caller);
    await this.requireOwner(caller, groupId);
    const username = botUsername(name);
    if (await this.find(groupId, username)) throw new ChatError(botReasons.BOT_NAME_TAKEN);
    await this.accesses.requireWritable(caller, groupId);
    const { accountId, ...bot } = await provideBot(this.context, groupId, username);
    const { createTime } = bot;
    await Promise.all([
      this.log.write(caller, 'create', groupId, { accountId, username: bot.username }),
      noteMaker(this.context.store, accountId, { id: accountId, createTime, makerId: caller.accountId }),
    ]);
    // The bot may have got a token, a hook or another group while it was being removed.
    await Promise.all([
      this.disconnect(groupId, accountId),
      this.sharing.recall(groupId, { ...bot, accountId }),
    ]);
    await this.members.add(caller, groupId, accountId);
    return {
      accountId,
      username: bot.username,
      createTime,
      commands: [],
      reads: false,
      tokens: [],
      hooks: [],
    };
  }

  async list(caller: Caller, groupId: string): Promise<readonly Bot[]> {
    const bots = await groupBots(this.context.store, groupId.slice(0, 64));
    // After the read, so that nobody sees what was created after their removal.
    const { member } = await this.accesses.requireGroup(caller, groupId);
    // A bot can own a group, but the URLs of hooks are secrets of the people who set them.
    return member.role === 'owner' && !caller.scope
      ? bots
      : bots.map((bot) => ({ ...bot, tokens: [], hooks: [] }));
  }

  async update(caller: BotOwner, request: BotRequest & BotChange): Promise<Bot> {
    const { conversationId: groupId, available, displayName, picture } = request;
    const { bot } = await this.own(caller, request);
    if (available || displayName || picture) assertNotSilenced(caller);
    if (available) requireMember(caller);
    await requireSchema(this.context.store, firstSchemaWith.sharedBots);
    await this.profiles.set(bot.accountId, request);
    if (available !== undefined && available !== (bot.available ?? false)) {
      await this.log.write(caller, available ? 'share' : 'unshare', groupId, bot);
      await this.sharing.setAvailable(groupId, bot, available);
    }
    return (await this.own(caller, request)).bot;
  }

  async listAvailable(caller: Caller, groupId: string): Promise<readonly Bot[]> {
    await this.requireOwner(caller, groupId);
    if (caller.guest) return [];
    const present = new Set((await groupBots(this.context.store, groupId)).map(({ accountId }) => accountId));
    return (await this.sharing.available()).filter(({ accountId }) => !present.has(accountId));
  }

  async add(caller: BotOwner, { conversationId: groupId, name }: BotRequest): Promise<Bot> {
    assertNotSilenced(caller);
    const offered = await this.listAvailable(caller, groupId);
    const folded = foldUsername(botUsername(name));
    const present = await this.find(groupId, folded);
    if (present) return present;
    const bot = offered.find(({ username }) => foldUsername(username) === folded);
    if (!bot) throw new ChatError(botReasons.BOT_NOT_AVAILABLE);
    await this.accesses.requireWritable(caller, groupId);
    await this.sharing.register(groupId, bot);
    await this.log.write(caller, 'add', groupId, bot);
    await this.members.add(caller, groupId, bot.accountId);
    return bot;
  }

  async createGroup(bot: Caller, request: CreateGroupRequest): Promise<Conversation> {
    return this.sharing.createGroup(bot, request);
  }

  async remove(caller: BotOwner, request: BotRequest): Promise<void> {
    const { bot } = await this.present(caller, request);
    await this.log.write(caller, bot.external ? 'dismiss' : 'remove', request.conversationId, bot);
    if (!bot.external) {
      await this.disconnect(request.conversationId, bot.accountId);
      await this.sharing.recall(request.conversationId, bot);
    }
    await this.members.remove(caller, request.conversationId, bot);
  }

  async createToken(caller: BotOwner, request: Parameters<Bots['createToken']>[1]): Promise<NewBotToken> {
    assertNotSilenced(caller);
    const { store, now, random } = this.context;
    const { scope, label } = request;
    const { bot } = await this.own(caller, request);
    if (scope === undefined) throw new ChatError(botReasons.BOT_SCOPE_MISSING);
    // It could add and invite people, which a guest can't.
    if (scope === 'manage') requireMember(caller);
    requireDeviceName(label);
    const urgent = request.urgent === true && scope !== 'read';
    if (urgent) await requireSchema(store, firstSchemaWith.urgentTokens);
    const urgentAlerts = urgent || (request.urgentAlerts === true && scope !== 'read');
    if (urgentAlerts) await requireSchema(store, firstSchemaWith.urgent);
    const reachesAll = request.reach === 'all' && scope !== 'post';
    if (reachesAll) {
      requireMember(caller);
      await requireSchema(store, firstSchemaWith.sharedBots);
    }
    if (bot.tokens.length >= maxTokens) throw new ChatError(botReasons.BOT_TOKENS_TOO_MANY);
    const { token, sessionId: id } = newSessionToken(bot.accountId, random);
    const shown = {
      id,
      scope,
      ...(reachesAll && { reach: 'all' as const }),
      label,
      createTime: now(),
      ...(urgentAlerts && { urgentAlerts }),
      ...(urgent && { urgent }),
    };
    await Promise.all([
      this.log.write(caller, 'token', request.conversationId, bot, tokenName(shown)),
      noteMaker(store, bot.accountId, { id, createTime: shown.createTime, makerId: caller.accountId }),
    ]);
    await optimistically(async () => {
      const profile = await findProfile(store, bot.accountId);
      const account = await findAccount(store, foldUsername(bot.username));
      // An administrator has disabled the account.
      if (!profile || !account) throw new ChatError('ACCOUNT_NOT_FOUND');
      const [key, value] = [
        tables.session.key(bot.accountId, id),
        encodeToken(shown, account.record.silenced),
      ];
      const checks = [profileCheck(bot.accountId, profile)];
      return applied(await store.commit({ checks, writes: [{ type: 'put', key, value }] }));
    });
    return { ...shown, token };
  }

  async revokeToken(caller: BotOwner, request: Parameters<Bots['revokeToken']>[1]): Promise<void> {
    const { bot } = await this.own(caller, request);
    const token = bot.tokens.find(({ id }) => id === request.tokenId);
    if (token) await this.log.write(caller, 'token-revoke', request.conversationId, bot, tokenName(token));
    await this.sessions.revoke({ accountId: bot.accountId, sessionId: '' }, request.tokenId);
  }

  async createHook(caller: BotOwner, request: BotRequest & HookSettings) {
    assertNotSilenced(caller);
    const { store, now, random } = this.context;
    const { conversationId: groupId } = request;
    const { bot, access } = await this.own(caller, request);
    const wish = this.checked(request);
    if (wish.events.includes('buttons')) await requireSchema(store, firstSchemaWith.interactions);
    if (wish.events.includes('escalations')) await requireSchema(store, firstSchemaWith.urgent);
    const [rows = []] = (await store.read([botTables.hook.range(groupId)])).results;
    if (rows.length >= maxHooks) throw new ChatError(botReasons.HOOKS_TOO_MANY);
    // A command is the id of its hook, so the check of the commit keeps it unique.
    const id = wish.command === '' ? Buffer.from(random(6)).toString('hex') : `/${wish.command}`;
    if (rows.some((row) => storedHook(row).id === id)) throw new ChatError(botReasons.HOOK_COMMAND_TAKEN);
    const record: HookRecord = {
      ...{ ...wish, ...freshHook, accountId: bot.accountId, secret: random(32), createTime: now() },
      ...{ seq: access.head.seq, change: access.head.deletions },
    };
    await Promise.all([
      this.log.write(caller, 'hook', groupId, bot, hookName(wish)),
      noteMaker(store, bot.accountId, { id, createTime: record.createTime, makerId: caller.accountId }),
    ]);
    const key = botTables.hook.key(groupId, id);
    const value = botTables.hook.encode(record);
    const result = await store.commit({
      checks: [{ key, revision: null }],
      writes: [{ type: 'put', key, value }],
    });
    if (!result.ok) throw new ChatError(botReasons.HOOK_COMMAND_TAKEN);
    return {
      hook: hookView({ id, record }),
      secret: `whsec_${Buffer.from(record.secret).toString('base64')}`,
    };
  }

  async deleteHook(caller: BotOwner, request: HookRequest): Promise<void> {
    const key = await this.hookKey(caller, request);
    await this.logHook(caller, 'hook-delete', request);
    await this.context.store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
  }

  async resumeHook(caller: BotOwner, request: HookRequest): Promise<void> {
    const { store } = this.context;
    const key = await this.hookKey(caller, request);
    await this.logHook(caller, 'hook-resume', request);
    await optimistically(async () => {
      const hook = await readRecord(store, key, botTables.hook);
      if (!hook) throw new ChatError(botReasons.HOOK_NOT_FOUND);
      const value = botTables.hook.encode({
        ...hook.record,
        stopped: false,
        failTime: 0,
        retryTime: 0,
        problem: '',
      });
      const checks = [{ key, revision: hook.revision }];
      return applied(await store.commit({ checks, writes: [{ type: 'put', key, value }] }));
    });
  }

  /** Writes nothing if the call changes nothing. */
  private async logHook(
    caller: BotOwner,
    action: 'hook-delete' | 'hook-resume',
    { conversationId, hookId }: HookRequest,
  ): Promise<void> {
    for (const bot of await groupBots(this.context.store, conversationId)) {
      const hook = bot.hooks.find(({ id }) => id === hookId);
      if (hook && (hook.stopped || action === 'hook-delete'))
        await this.log.write(caller, action, conversationId, bot, hookName(hook));
    }
  }

  private checked({ url, withBots, ...wish }: HookSettings): HookSettings {
    const command = wish.command.replace(/^\//, '');
    const events = hookEvents.filter((one) => wish.events.includes(one));
    if ((wish.command === '') === (events.length === 0)) throw new ChatError(botReasons.HOOK_EVENTS_INVALID);
    if (wish.command !== '' && !commandPattern.test(command))
      throw new ChatError(botReasons.HOOK_COMMAND_INVALID);
    if (!this.caller.accepts(url)) throw new ChatError(botReasons.HOOK_URL_INVALID);
    return { url, events, command, withBots: withBots && command === '' };
  }

  private async hookKey(caller: Caller, { conversationId, hookId }: HookRequest) {
    await this.requireOwner(caller, conversationId);
    if (!/^\/?[\w-]{1,32}$/.test(hookId)) throw new ChatError(botReasons.HOOK_NOT_FOUND);
    return botTables.hook.key(conversationId, hookId);
  }

  /** Ends the hooks and tokens of a bot. */
  private async disconnect(groupId: string, accountId: string): Promise<void> {
    const { store } = this.context;
    const [rows = []] = (await store.read([botTables.hook.range(groupId)])).results;
    const own = rows.filter((row) => storedHook(row).record.accountId === accountId);
    const writes = own.map(({ key }) => ({ type: 'delete' as const, key }));
    if (writes.length > 0) await store.commit({ reserve: true, checks: [], writes });
    await this.sessions.endAll(accountId, '');
  }

  /** Like `present`, in the bot's home group. Also throws BOT_EXTERNAL. */
  private async own(caller: Caller, request: BotRequest) {
    const found = await this.present(caller, request);
    if (found.bot.external) throw new ChatError(botReasons.BOT_EXTERNAL);
    return found;
  }

  /** A bot of a group that the caller owns. Throws BOT_NOT_FOUND. */
  private async present(caller: Caller, { conversationId, name }: BotRequest) {
    const access = await this.requireOwner(caller, conversationId);
    const bot = await this.find(conversationId, botUsername(name));
    if (!bot) throw new ChatError(botReasons.BOT_NOT_FOUND);
    return { bot, access };
  }

  private async find(groupId: string, username: string): Promise<Bot | undefined> {
    const bots = await groupBots(this.context.store, groupId);
    return bots.find((bot) => foldUsername(bot.username) === foldUsername(username));
  }

  private async requireOwner(caller: Caller, groupId: string): Promise<GroupAccess> {
    const access = await this.accesses.requireGroup(caller, groupId);
    authorize(access.member, 'own');
    await requireSchema(this.context.store, firstSchemaWith.integrations);
    return access;
  }
}
