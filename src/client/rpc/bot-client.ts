import { Code, createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { BotService } from '../../api/holdfast/v1/bot_pb.js';
import type { Bot as ApiBot, BotToken as ApiToken, Hook as ApiHook } from '../../api/holdfast/v1/bot_pb.js';
import type {
  Bot,
  BotChange,
  BotScope,
  BotToken,
  Hook,
  HookSettings,
  NewBotToken,
} from '../../model/bots.js';
import { eventNames, reachNames, scopeNames } from '../../wire/bot-names.js';
import { ClientError } from '../client-error.js';
import { decodeTime } from '../codec/decode-time.js';
import type { ExtensibleClient, Failover, ServerRequest } from '../transport/failover.js';

export { botReaches, botScopes, hookEvents, maxBotName, shortTokenId, unmarked } from '../../model/bots.js';
export type {
  Bot,
  BotChange,
  BotReach,
  BotScope,
  BotToken,
  Hook,
  HookEvent,
  HookSettings,
} from '../../model/bots.js';

/** `webhookUrls`: one for each server; only a path if the servers do not know their addresses. */
export type CreatedToken = NewBotToken & { readonly webhookUrls: readonly string[] };

/**
 * The API's methods for the bots of one group. They throw the same errors as the methods of `ChatClient`. Names of bots can
 * be with or without their mark.
 */
export class BotClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(
    calls: Failover,
    private readonly conversationId: string,
  ) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient, conversationId: string): BotClient {
    return client.extend((calls) => new BotClient(calls, conversationId));
  }

  async list(): Promise<readonly Bot[]> {
    const { conversationId } = this;
    const { bots } = await this.repeat((service, call) => service.listBots({ conversationId }, call));
    return bots.map(decodeBot);
  }

  async create(name: string): Promise<Bot> {
    const { conversationId } = this;
    const { bot } = await this.once((service, call) => service.createBot({ conversationId, name }, call));
    return decodeBot(bot);
  }

  async update(name: string, { available, displayName, picture }: BotChange): Promise<Bot> {
    const request = {
      conversationId: this.conversationId,
      name,
      ...(available !== undefined && { available }),
      ...(displayName !== undefined && { displayName }),
      ...(picture && { picture }),
    };
    const { bot } = await this.repeat((service, call) => service.updateBot(request, call));
    return decodeBot(bot);
  }

  /** The bots of other groups that this one can add. */
  async listAvailable(): Promise<readonly Bot[]> {
    const { conversationId } = this;
    const { bots } = await this.repeat((service, call) =>
      service.listAvailableBots({ conversationId }, call),
    );
    return bots.map(decodeBot);
  }

  async add(name: string): Promise<Bot> {
    const { conversationId } = this;
    const { bot } = await this.repeat((service, call) => service.addBot({ conversationId, name }, call));
    return decodeBot(bot);
  }

  async remove(name: string): Promise<void> {
    const { conversationId } = this;
    await this.once((service, call) => service.removeBot({ conversationId, name }, call));
  }

  async createToken(
    name: string,
    scope: BotScope,
    label = '',
    options: Pick<BotToken, 'urgent' | 'urgentAlerts' | 'reach'> = {},
  ): Promise<CreatedToken> {
    const urgent = options.urgent === true && scope !== 'read';
    const urgentAlerts = options.urgentAlerts === true && scope !== 'read';
    const request = {
      conversationId: this.conversationId,
      name,
      scope: scopeNames.valueOf(scope),
      reach: reachNames.valueOf(options.reach ?? 'home'),
      label,
      urgentAlerts,
      urgent,
    };
    const { info, token, webhookUrls } = await this.once((service, call) =>
      service.createBotToken(request, call),
    );
    if (info && ((urgent && !info.urgent) || (urgentAlerts && !info.urgentAlerts))) {
      // An older server has ignored the setting, so this webhook would wake nobody.
      await this.revokeToken(name, info.id);
      throw new ClientError(
        Code.FailedPrecondition,
        'UPGRADE_UNFINISHED',
        `This server has no urgent ${urgent ? 'webhooks' : 'alerts'}: upgrade all servers first.`,
      );
    }
    if (options.reach === 'all' && info && reachNames.nameOf(info.reach) === undefined) {
      await this.revokeToken(name, info.id);
      throw new ClientError(
        Code.FailedPrecondition,
        'UPGRADE_UNFINISHED',
        'This server keeps each bot in one group: upgrade all servers first.',
      );
    }
    return { ...decodeToken(info), token, webhookUrls };
  }

  async revokeToken(name: string, tokenId: string): Promise<void> {
    const { conversationId } = this;
    await this.repeat((service, call) => service.revokeBotToken({ conversationId, name, tokenId }, call));
  }

  async createHook(name: string, wish: HookSettings): Promise<Hook & { readonly secret: string }> {
    const events = wish.events.map((one) => eventNames.valueOf(one));
    const request = { ...wish, conversationId: this.conversationId, name, events };
    const { hook, secret } = await this.once((service, call) => service.createHook(request, call));
    return { ...decodeHook(hook), secret };
  }

  async deleteHook(hookId: string): Promise<void> {
    const { conversationId } = this;
    await this.repeat((service, call) => service.deleteHook({ conversationId, hookId }, call));
  }

  async resumeHook(hookId: string): Promise<void> {
    const { conversationId } = this;
    await this.repeat((service, call) => service.resumeHook({ conversationId, hookId }, call));
  }

  private async once<T>(call: BotCall<T>): Promise<T> {
    return this.#calls.once(through(call), {});
  }

  private async repeat<T>(call: BotCall<T>): Promise<T> {
    return this.#calls.repeat(through(call), {});
  }
}

type BotCall<T> = (service: Client<typeof BotService>, options: RpcOptions) => Promise<T>;

function through<T>(call: BotCall<T>): ServerRequest<T> {
  return async ({ transport }, options) => call(createClient(BotService, transport), options);
}

function decodeBot(bot: ApiBot | undefined): Bot {
  const {
    accountId = '',
    username = '',
    createTime,
    commands = [],
    reads = false,
    tokens = [],
    hooks = [],
  } = bot ?? {};
  const lists = { commands, tokens: tokens.map(decodeToken), hooks: hooks.map(decodeHook) };
  return {
    accountId,
    username,
    createTime: decodeTime(createTime),
    reads,
    ...lists,
    ...(bot?.available && { available: true }),
    ...(bot?.external && { external: true }),
    ...(bot?.displayName ? { displayName: bot.displayName } : {}),
  };
}

function decodeToken(token: ApiToken | undefined): BotToken {
  const { id = '', label = '', createTime } = token ?? {};
  // A scope of a newer server may permit anything.
  const scope = (token && scopeNames.nameOf(token.scope)) ?? 'manage';
  return {
    id,
    scope,
    label,
    createTime: decodeTime(createTime),
    ...(token && reachNames.nameOf(token.reach) === 'all' && { reach: 'all' as const }),
    ...(token?.urgentAlerts && { urgentAlerts: true }),
    ...(token?.urgent && { urgent: true }),
  };
}

function decodeHook(hook: ApiHook | undefined): Hook {
  const { id = '', url = '', events = [], command = '', withBots = false, createTime } = hook ?? {};
  const { lastNumber = 0n, problem = '', stopped = false } = hook ?? {};
  return {
    ...{ id, url, command, withBots, problem, stopped, lastNumber: Number(lastNumber) },
    events: events.flatMap((one) => eventNames.nameOf(one) ?? []),
    createTime: decodeTime(createTime),
  };
}
