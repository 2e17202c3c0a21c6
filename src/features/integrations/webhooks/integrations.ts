import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { readOwnGroups } from '../../../chat/membership/own-groups.js';
import { callerProfile, transactAs } from '../../../chat/people/account-lookup.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { unmarked, type Bot, type BotToken } from '../../../model/bots.js';
import type {
  AlertRules,
  Integration,
  IntegrationChange,
  IntegrationRequest,
  IntegrationTarget,
  JsonExample,
  PreviewedAlert,
} from '../../../model/content/integrations.js';
import { tokenName, type BotAuditLog, type BotOwner } from '../bots/accounts/bot-audit-log.js';
import { groupBots } from '../bots/accounts/group-bots.js';
import type { Bots } from '../bots/bots.js';
import { botReasons } from '../bots/reasons.js';
import { integrationReasons } from './reasons.js';
import type { RequestLog, RequestRow } from './request-log.js';
import { checkJsonFields, checkedRules, judge } from './rules.js';
import { integrationTables, type IntegrationRecord } from './tables.js';
import { settingsOf, type TokenSettings } from './token-settings.js';
import type { Webhooks } from './webhooks.js';
import { callerOf } from '../../../chat/auth/sessions/session-views.js';
import { authorize } from '../../../chat/membership/group-permissions.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';

type Dependencies = Pick<Core, 'context' | 'accesses'> & {
  readonly bots: Bots;
  readonly auditLog: BotAuditLog;
  readonly requestLog: RequestLog;
  readonly webhooks: Webhooks;
};

/** `hasRow`: its settings are stored. */
type Found = {
  readonly bot: Bot;
  readonly token: BotToken;
  readonly settings: TokenSettings;
  readonly hasRow: boolean;
};

export type NewIntegration = { readonly integration: Integration; readonly token: string };

const { integration: integrations, request: requests } = integrationTables;
const maxPreviewed = 50;

/** What owners do with integrations. See IntegrationService in proto/holdfast/v1/integration.proto. */
export class Integrations {
  constructor(private readonly parts: Dependencies) {}

  /** `conversationId` '': in all channels that the caller owns. */
  async list(caller: Caller, conversationId = ''): Promise<readonly Integration[]> {
    const { context, accesses } = this.parts;
    const owned = async (): Promise<string[]> =>
      (await readOwnGroups(context.store, accesses, caller.accountId)).groups.flatMap(({ id, access }) =>
        access.member.role === 'owner' ? id : [],
      );
    const lists = await Promise.all(
      (conversationId === '' ? await owned() : [conversationId]).map(async (id) =>
        Promise.all(
          (await this.tokensIn(caller, id)).map(async (found) => {
            const shown = await this.show(id, found);
            const isUsed =
              found.hasRow ||
              shown.paging !== 'events' ||
              shown.lastAccepted !== undefined ||
              shown.lastRefused !== undefined;
            return isUsed ? shown : [];
          }),
        ),
      ),
    );
    return lists.flat(2).sort((one, other) => one.name.localeCompare(other.name, 'en'));
  }

  /** An earlier request may have created the bot and no token. */
  async create(
    caller: BotOwner,
    { conversationId, name }: { readonly conversationId: string; readonly name: string },
  ): Promise<NewIntegration> {
    const { context, bots } = this.parts;
    assertNotSilenced(caller);
    await this.requireOwner(caller, conversationId);
    const isNamed = ({ username }: Bot): boolean =>
      unmarked(username).toLowerCase() === unmarked(name).toLowerCase();
    const existing = (await groupBots(context.store, conversationId)).find(isNamed);
    if (existing && (existing.external === true || existing.tokens.length + existing.hooks.length > 0))
      throw new ChatError(botReasons.BOT_NAME_TAKEN);
    const bot = existing ?? (await bots.create(caller, { conversationId, name }));
    return this.addToken(
      caller,
      conversationId,
      bot,
      { scope: 'post', label: '', urgent: true },
      { pagesAll: true },
    );
  }

  async update(caller: BotOwner, request: IntegrationTarget & IntegrationChange): Promise<Integration> {
    const { context, auditLog } = this.parts;
    const { conversationId, id, jsonFields } = request;
    const { bot, token } = await this.require(caller, request);
    const rules = request.rules && checkedRules(request.rules);
    if (jsonFields) checkJsonFields(jsonFields);
    await auditLog.write(caller, 'rules', conversationId, bot, tokenName(token));
    await transactAs(context.store, bot.accountId, async (tx) => {
      const before = settingsOf(token, (await tx.readRow(integrations.at(bot.accountId, id)))?.record);
      tx.put(integrations.at(bot.accountId, id), {
        ...before,
        ...(rules && { rules }),
        ...(jsonFields && { jsonFields }),
      });
    });
    return this.show(conversationId, await this.require(caller, request));
  }

  /** The old URL ends last, so that no failure leaves the tool without one. */
  async replaceUrl(caller: BotOwner, target: IntegrationTarget): Promise<NewIntegration> {
    const { conversationId, id: tokenId } = target;
    const { bot, token, settings } = await this.require(caller, target);
    const made = await this.addToken(caller, conversationId, bot, token, settings);
    await this.parts.bots.revokeToken(caller, { conversationId, name: bot.username, tokenId });
    return made;
  }

  async delete(caller: BotOwner, { conversationId, id: tokenId }: IntegrationTarget): Promise<void> {
    const { bots } = this.parts;
    const { bot } =
      (await this.tokensIn(caller, conversationId)).find(({ token }) => token.id === tokenId) ?? {};
    if (!bot) return;
    const named = { conversationId, name: bot.username };
    if (bot.tokens.length + bot.hooks.length > 1 || bot.available)
      await bots.revokeToken(caller, { ...named, tokenId });
    else await bots.remove(caller, named);
  }

  async preview(
    caller: Caller,
    request: IntegrationTarget & { readonly rules?: AlertRules | undefined },
  ): Promise<readonly PreviewedAlert[]> {
    const { context, requestLog } = this.parts;
    const { bot, settings } = await this.require(caller, request);
    const rules = request.rules ? checkedRules(request.rules) : settings.rules;
    const rows = (await readRows(context.store, requests.range(bot.accountId, settings.keyScope)))
      .filter(({ parts }) => /^\d/.test(parts[2]))
      .sort((one, other) => other.record.seq - one.record.seq)
      .slice(0, maxPreviewed);
    return (await requestLog.readable(caller, request.conversationId, rows)).map(({ record }) => {
      const { time, seq, format, alerts, isMinor } = record;
      const pages =
        settings.pagesAll ||
        (!isMinor && (settings.paging !== 'events' || ['PagerDuty', 'Opsgenie'].includes(format)));
      const { alert, rule, pageTime, resolveTime } = judge(rules, alerts, time, pages);
      return {
        ...alert,
        time,
        seq,
        rule,
        ...(pageTime < Infinity && { pageTime }),
        ...(resolveTime < Infinity && { resolveTime }),
      };
    });
  }

  async example(caller: Caller, target: IntegrationTarget): Promise<JsonExample> {
    const { context, requestLog } = this.parts;
    const { bot, settings } = await this.require(caller, target);
    const stored = await readRow(context.store, requests.at(bot.accountId, settings.keyScope, 'example'));
    const [row] = await requestLog.readable(caller, target.conversationId, stored ? [stored] : []);
    return row ? { time: row.record.time, fields: row.record.alerts[0]?.labels ?? [] } : { fields: [] };
  }

  /** Returns the number of the test alert's message. */
  async test(caller: Caller, target: IntegrationTarget): Promise<number> {
    const { context, webhooks } = this.parts;
    assertNotSilenced(caller);
    const { bot, token, settings } = await this.require(caller, target);
    const ids = { accountId: bot.accountId, sessionId: token.id };
    const session = await readRow(context.store, tables.session.at(ids.accountId, ids.sessionId));
    if (!session) throw new ChatError(integrationReasons.INTEGRATION_NOT_FOUND);
    const { username } = (await callerProfile(context.store, caller.accountId)).record;
    const sender = { ...callerOf(ids, session.record), homeId: target.conversationId };
    return webhooks.test(sender, settings, username);
  }

  private async addToken(
    caller: BotOwner,
    conversationId: string,
    bot: Bot,
    { scope, reach, label, urgent = false, urgentAlerts = false }: Omit<BotToken, 'id' | 'createTime'>,
    given: Partial<IntegrationRecord>,
  ): Promise<NewIntegration> {
    const { context, bots } = this.parts;
    const token = await bots.createToken(caller, {
      conversationId,
      name: bot.username,
      scope,
      reach,
      label,
      urgent,
      urgentAlerts,
    });
    const record = { ...settingsOf(token), ...given };
    await transactAs(context.store, bot.accountId, (tx) =>
      tx.put(integrations.at(bot.accountId, token.id), record),
    );
    const found = { bot, token, settings: settingsOf(token, record), hasRow: true };
    return { integration: await this.show(conversationId, found), token: token.token };
  }

  private async require(caller: Caller, { conversationId, id }: IntegrationTarget): Promise<Found> {
    const found = (await this.tokensIn(caller, conversationId)).find(({ token }) => token.id === id);
    if (!found) throw new ChatError(integrationReasons.INTEGRATION_NOT_FOUND);
    return found;
  }

  /** The tokens of a channel that the caller owns. */
  private async tokensIn(caller: Caller, groupId: string): Promise<readonly Found[]> {
    const { store } = this.parts.context;
    await this.requireOwner(caller, groupId);
    const tokens = (await groupBots(store, groupId)).flatMap((bot) =>
      bot.tokens.map((token) => ({ bot, token })),
    );
    const rows = await read(
      store,
      tokens.map(({ bot, token }) => integrations.at(bot.accountId, token.id)),
    );
    return tokens.map((one, i) => ({
      ...one,
      settings: settingsOf(one.token, rows[i]?.record),
      hasRow: rows[i] !== undefined,
    }));
  }

  private async requireOwner(caller: Caller, groupId: string): Promise<void> {
    authorize((await this.parts.accesses.requireGroup(caller, groupId)).member, 'own');
  }

  private async show(conversationId: string, { bot, token, settings }: Found): Promise<Integration> {
    const { paging, rules, jsonFields, keyScope } = settings;
    const [group, accepted, refused, sns] = await read(this.parts.context.store, [
      tables.group.at(conversationId),
      requests.at(bot.accountId, keyScope, 'accepted'),
      requests.at(bot.accountId, keyScope, 'refused'),
      requests.at(bot.accountId, keyScope, 'sns'),
    ]);
    return {
      id: token.id,
      conversationId,
      channelTitle: group?.record.title ?? '',
      name: unmarked(bot.username),
      label: token.label,
      createTime: token.createTime,
      paging,
      rules,
      jsonFields,
      ...(accepted && { lastAccepted: requestOf(accepted) }),
      ...(refused && { lastRefused: requestOf(refused) }),
      snsConfirmationUrl: sns?.record.note ?? '',
    };
  }
}

function requestOf({ record: { time, format, note } }: RequestRow): IntegrationRequest {
  return { time, format, problem: note };
}
