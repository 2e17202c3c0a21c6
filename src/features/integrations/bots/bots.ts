import { newSessionToken } from '../../../chat/auth/sessions/session-token.js';
import type { Core } from '../../../chat/chat-host.js';
import { requireUnencrypted } from '../../../chat/context/ids.js';
import type { Caller, Conversation } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { CreateGroupRequest } from '../../../chat/groups/groups.js';
import type { GroupAccess } from '../../../chat/membership/access.js';
import { authorize } from '../../../chat/membership/group-permissions.js';
import { findAccount, findProfile } from '../../../chat/people/account-lookup.js';
import { requireMember, assertNotSilenced } from '../../../chat/people/restrictions.js';
import { foldUsername } from '../../../chat/people/username.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, transact, tryTransact } from '../../../chat/store-access/transaction.js';
import type { BotRecord } from '../../../chat/tables/bot-tables.js';
import type { RefOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Bot, BotChange, Hook, HookSettings, NewBotToken } from '../../../model/bots.js';
import { botUsername, provideBot } from './accounts/bot-accounts.js';
import { hookName, tokenName, type BotAuditLog, type BotOwner } from './accounts/bot-audit-log.js';
import { noteMaker } from './accounts/bot-makers.js';
import type { BotMembers } from './accounts/bot-members.js';
import type { BotProfiles } from './accounts/bot-profile.js';
import type { BotSharing } from './accounts/bot-sharing.js';
import { checkedToken, tokenSession, type TokenRequest } from './accounts/bot-tokens.js';
import { groupBots, hookView, withCreators } from './accounts/group-bots.js';
import type { HookClient } from './outgoing-hooks/hook-client.js';
import { checkedHook, freshHook } from './outgoing-hooks/new-hook.js';
import { botReasons } from './reasons.js';
import { botTables, type HookRecord } from './tables.js';

export const maxTokens = 10;
export const maxHooks = 50;

/** `name`: with or without the mark. */
type BotRequest = { readonly conversationId: string; readonly name: string };
type HookRequest = { readonly conversationId: string; readonly hookId: string };
type BotsDependencies = Pick<Core, 'context' | 'accesses' | 'sessions'> & {
  readonly hookClient: HookClient;
  readonly log: BotAuditLog;
  readonly botMembers: BotMembers;
  readonly botProfiles: BotProfiles;
  readonly sharing: BotSharing;
};

/** See BotService in proto/holdfast/v1/bot.proto. */
export class Bots {
  constructor(private readonly parts: BotsDependencies) {}

  async create(caller: BotOwner, { conversationId: groupId, name }: BotRequest): Promise<Bot> {
    assertNotSilenced(caller);
    await this.requireOwner(caller, groupId);
    const username = botUsername(name);
    if (await this.find(groupId, username)) throw new ChatError(botReasons.BOT_NAME_TAKEN);
    await this.parts.accesses.requireWritable(caller, groupId);
    const bot = await provideBot(this.parts.context, groupId, username);
    const { accountId, createTime } = bot;
    await Promise.all([
      this.parts.log.write(caller, 'create', groupId, bot),
      noteMaker(this.parts.context.store, accountId, {
        id: accountId,
        createTime,
        makerId: caller.accountId,
      }),
    ]);
    await this.clearLeftovers(groupId, bot);
    await this.parts.botMembers.add(caller, groupId, accountId);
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
    const { store } = this.parts.context;
    const found = await groupBots(store, groupId.slice(0, 64));
    const bots = await Promise.all(found.map(async (bot) => withCreators(store, groupId, bot)));
    // After the read, so that nobody sees what was created after their removal.
    const { member } = await this.parts.accesses.requireGroup(caller, groupId);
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
    await this.parts.botProfiles.set(bot.accountId, request);
    if (available !== undefined && available !== (bot.available ?? false)) {
      await this.parts.log.write(caller, available ? 'share' : 'unshare', groupId, bot);
      await this.parts.sharing.setAvailable(groupId, bot, available);
    }
    return (await this.own(caller, request)).bot;
  }

  async listAvailable(caller: Caller, groupId: string): Promise<readonly Bot[]> {
    await this.requireOwner(caller, groupId);
    if (caller.guest) return [];
    const present = new Set(
      (await groupBots(this.parts.context.store, groupId)).map(({ accountId }) => accountId),
    );
    return (await this.parts.sharing.available()).filter(({ accountId }) => !present.has(accountId));
  }

  async add(caller: BotOwner, { conversationId: groupId, name }: BotRequest): Promise<Bot> {
    assertNotSilenced(caller);
    const offered = await this.listAvailable(caller, groupId);
    const folded = foldUsername(botUsername(name));
    const present = await this.find(groupId, folded);
    if (present) return present;
    const bot = offered.find(({ username }) => foldUsername(username) === folded);
    if (!bot) throw new ChatError(botReasons.BOT_NOT_AVAILABLE);
    await this.parts.accesses.requireWritable(caller, groupId);
    await this.parts.sharing.register(groupId, bot);
    await this.parts.log.write(caller, 'add', groupId, bot);
    await this.parts.botMembers.add(caller, groupId, bot.accountId);
    return bot;
  }

  /** The bot owns the new group, together with the first person whom it names. Throws BOT_REACH_DENIED. */
  async createGroup(bot: Caller, request: CreateGroupRequest): Promise<Conversation> {
    return this.parts.sharing.createGroup(bot, request);
  }

  async remove(caller: BotOwner, request: BotRequest): Promise<void> {
    const { bot } = await this.present(caller, request);
    await this.parts.log.write(caller, bot.external ? 'dismiss' : 'remove', request.conversationId, bot);
    if (!bot.external) {
      await this.disconnect(request.conversationId, bot.accountId);
      await this.parts.sharing.recall(request.conversationId, bot);
    }
    await this.parts.botMembers.remove(caller, request.conversationId, bot);
  }

  async createToken(caller: BotOwner, request: BotRequest & TokenRequest): Promise<NewBotToken> {
    assertNotSilenced(caller);
    const { store, now, random } = this.parts.context;
    const { bot } = await this.own(caller, request);
    const settings = checkedToken(caller, request);
    if (bot.tokens.length >= maxTokens) throw new ChatError(botReasons.BOT_TOKENS_TOO_MANY);
    const { token, sessionId: id } = newSessionToken(bot.accountId, random);
    const shown = { id, ...settings, createTime: now() };
    await Promise.all([
      this.parts.log.write(caller, 'token', request.conversationId, bot, tokenName(shown)),
      noteMaker(store, bot.accountId, { id, createTime: shown.createTime, makerId: caller.accountId }),
    ]);
    await transact(store, async (tx) => {
      const profile = await findProfile(store, bot.accountId);
      const account = await findAccount(store, foldUsername(bot.username));
      // An administrator has disabled the account.
      if (!profile || !account) throw new ChatError('ACCOUNT_NOT_FOUND');
      tx.check(tables.profile.at(bot.accountId), profile);
      tx.put(tables.session.at(bot.accountId, id), tokenSession(shown, account.record.silenced));
    });
    return { ...shown, token };
  }

  async revokeToken(caller: BotOwner, request: BotRequest & { readonly tokenId: string }): Promise<void> {
    const { bot } = await this.own(caller, request);
    const token = bot.tokens.find(({ id }) => id === request.tokenId);
    if (token)
      await this.parts.log.write(caller, 'token-revoke', request.conversationId, bot, tokenName(token));
    await this.parts.sessions.revoke({ accountId: bot.accountId, sessionId: '' }, request.tokenId);
  }

  async createHook(
    caller: BotOwner,
    request: BotRequest & HookSettings,
  ): Promise<{ hook: Hook; secret: string }> {
    assertNotSilenced(caller);
    const { store, now, random } = this.parts.context;
    const { conversationId: groupId } = request;
    const { bot, access } = await this.own(caller, request);
    const wish = checkedHook(this.parts.hookClient, request);
    const rows = await readRows(store, botTables.hook.range(groupId));
    if (rows.length >= maxHooks) throw new ChatError(botReasons.HOOKS_TOO_MANY);
    // A command is the id of its hook, so the check of the commit keeps it unique.
    const id = wish.command === '' ? Buffer.from(random(6)).toString('hex') : `/${wish.command}`;
    if (rows.some((row) => row.parts[1] === id)) throw new ChatError(botReasons.HOOK_COMMAND_TAKEN);
    const record: HookRecord = {
      ...wish,
      ...freshHook,
      accountId: bot.accountId,
      secret: random(32),
      createTime: now(),
      seq: access.head.seq,
      change: access.head.deletions,
    };
    await Promise.all([
      this.parts.log.write(caller, 'hook', groupId, bot, hookName(wish)),
      noteMaker(store, bot.accountId, { id, createTime: record.createTime, makerId: caller.accountId }),
    ]);
    const { ok } = await tryTransact(store, (tx) => {
      tx.check(botTables.hook.at(groupId, id), undefined);
      tx.put(botTables.hook.at(groupId, id), record);
    });
    if (!ok) throw new ChatError(botReasons.HOOK_COMMAND_TAKEN);
    return { hook: hookView(id, record), secret: `whsec_${Buffer.from(record.secret).toString('base64')}` };
  }

  async deleteHook(caller: BotOwner, request: HookRequest): Promise<void> {
    await deleteRows(this.parts.context.store, [await this.beginHookChange(caller, 'hook-delete', request)]);
  }

  async resumeHook(caller: BotOwner, request: HookRequest): Promise<void> {
    const place = await this.beginHookChange(caller, 'hook-resume', request);
    await transact(this.parts.context.store, async (tx) => {
      const hook = await tx.readRow(place);
      if (!hook) throw new ChatError(botReasons.HOOK_NOT_FOUND);
      tx.put(hook, { ...hook.record, stopped: false, failTime: 0, retryTime: 0, problem: '' });
    });
  }

  /** Checks the request, and writes the audit log unless the request changes nothing. */
  private async beginHookChange(
    caller: BotOwner,
    action: 'hook-delete' | 'hook-resume',
    { conversationId, hookId }: HookRequest,
  ): Promise<RefOf<typeof botTables.hook>> {
    await this.requireOwner(caller, conversationId);
    if (!/^\/?[\w-]{1,32}$/.test(hookId)) throw new ChatError(botReasons.HOOK_NOT_FOUND);
    for (const bot of await groupBots(this.parts.context.store, conversationId)) {
      const hook = bot.hooks.find(({ id }) => id === hookId);
      if (hook && (hook.stopped || action === 'hook-delete'))
        await this.parts.log.write(caller, action, conversationId, bot, hookName(hook));
    }
    return botTables.hook.at(conversationId, hookId);
  }

  /** A bot may have got a token, a hook or another group while it was being removed. */
  private async clearLeftovers(
    groupId: string,
    bot: Pick<BotRecord, 'accountId' | 'username' | 'available'>,
  ): Promise<void> {
    const { context, sessions, sharing } = this.parts;
    const { accountId } = bot;
    const hooks = await readRows(context.store, botTables.hook.range(groupId));
    const tokens = await readRows(context.store, tables.session.range(accountId));
    // After the reads: if a retry has overtaken this request, the rows belong to the new bot.
    if (await this.find(groupId, bot.username)) return;
    await Promise.all([
      deleteRows(
        context.store,
        hooks.filter(({ record }) => record.accountId === accountId),
      ),
      ...tokens.map(async ({ parts: [, id] }) => sessions.revoke({ accountId, sessionId: '' }, id)),
      sharing.recall(groupId, bot),
    ]);
  }

  /** Ends the hooks and tokens of a bot. */
  private async disconnect(groupId: string, accountId: string): Promise<void> {
    const { store } = this.parts.context;
    const hooks = await readRows(store, botTables.hook.range(groupId));
    await deleteRows(
      store,
      hooks.filter(({ record }) => record.accountId === accountId),
    );
    await this.parts.sessions.endAll(accountId, '');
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
    const bots = await groupBots(this.parts.context.store, groupId);
    return bots.find((bot) => foldUsername(bot.username) === foldUsername(username));
  }

  private async requireOwner(caller: Caller, groupId: string): Promise<GroupAccess> {
    requireUnencrypted(groupId);
    const access = await this.parts.accesses.requireGroup(caller, groupId);
    authorize(access.member, 'own');
    return access;
  }
}
