import { create } from '@bufbuild/protobuf';
import {
  BotReachSchema,
  BotSchema,
  BotScopeSchema,
  BotService,
  BotTokenSchema,
  HookSchema,
  type Bot as ApiBot,
  type BotToken as ApiToken,
  type Hook as ApiHook,
} from '../../api/holdfast/v1/bot_pb.js';
import type {
  Bot,
  BotChange,
  BotScope,
  BotToken,
  Hook,
  HookSettings,
  NewBotToken,
} from '../../model/bots.js';
import { decodePlain, ifSet } from '../../wire/decode-plain.js';
import { namesOf } from '../../wire/enum-names.js';
import { pick, pickIfSet } from '../codec/pick.js';
import type { ExtensibleClient, Failover } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export {
  botMark,
  botReaches,
  botScopes,
  hookEvents,
  maxBotName,
  shortTokenId,
  unmarked,
} from '../../model/bots.js';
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

const rpc = BotService.method;

/**
 * The API's methods for the bots of one group. They throw the same errors as the methods of `ChatClient`. Names of bots can
 * be with or without their mark.
 */
export class BotClient extends ServiceClient {
  readonly #group: { readonly conversationId: string };

  private constructor(failover: Failover, conversationId: string) {
    super(failover);
    this.#group = { conversationId };
  }

  static of(client: ExtensibleClient, conversationId: string): BotClient {
    return client.extend((failover) => new BotClient(failover, conversationId));
  }

  async list(): Promise<readonly Bot[]> {
    return (await this.repeat(rpc.listBots, this.#group)).bots.map(decodeBot);
  }

  async create(name: string): Promise<Bot> {
    return decodeBot((await this.once(rpc.createBot, { ...this.#group, name })).bot);
  }

  async update(name: string, change: BotChange): Promise<Bot> {
    return decodeBot((await this.repeat(rpc.updateBot, { ...change, ...this.#group, name })).bot);
  }

  /** The bots of other groups that this one can add. */
  async listAvailable(): Promise<readonly Bot[]> {
    return (await this.repeat(rpc.listAvailableBots, this.#group)).bots.map(decodeBot);
  }

  async add(name: string): Promise<Bot> {
    return decodeBot((await this.repeat(rpc.addBot, { ...this.#group, name })).bot);
  }

  async remove(name: string): Promise<void> {
    await this.once(rpc.removeBot, { ...this.#group, name });
  }

  async createToken(
    name: string,
    scope: BotScope,
    label = '',
    options: Pick<BotToken, 'urgent' | 'urgentAlerts' | 'reach'> = {},
  ): Promise<CreatedToken> {
    const urgent = options.urgent === true && scope !== 'read';
    const urgentAlerts = options.urgentAlerts === true && scope !== 'read';
    const { info, token, webhookUrls } = await this.once(rpc.createBotToken, {
      ...this.#group,
      name,
      scope,
      reach: options.reach ?? 'home',
      label,
      urgentAlerts,
      urgent,
    });
    return { ...decodeToken(info), token, webhookUrls };
  }

  async revokeToken(name: string, tokenId: string): Promise<void> {
    await this.repeat(rpc.revokeBotToken, { ...this.#group, name, tokenId });
  }

  async createHook(name: string, wish: HookSettings): Promise<Hook & { readonly secret: string }> {
    const { hook, secret } = await this.once(rpc.createHook, { ...wish, ...this.#group, name });
    return { ...decodeHook(hook), secret };
  }

  async deleteHook(hookId: string): Promise<void> {
    await this.repeat(rpc.deleteHook, { ...this.#group, hookId });
  }

  async resumeHook(hookId: string): Promise<void> {
    await this.repeat(rpc.resumeHook, { ...this.#group, hookId });
  }
}

function decodeBot(bot: ApiBot | undefined): Bot {
  return decodePlain(BotSchema, bot, {
    createTime: 0,
    tokens: (tokens) => tokens.map(decodeToken),
    hooks: (hooks) => hooks.map(decodeHook),
    available: ifSet,
    external: ifSet,
    displayName: ifSet,
  });
}

function decodeToken(token: ApiToken = create(BotTokenSchema)): BotToken {
  return {
    id: token.id,
    // A scope of a newer server may permit anything.
    scope: namesOf(BotScopeSchema).nameOf(token.scope) ?? 'manage',
    ...pick(token, 'label', 'createTime'),
    ...(namesOf(BotReachSchema).nameOf(token.reach) === 'all' && { reach: 'all' as const }),
    ...pickIfSet(token, 'urgentAlerts', 'urgent', 'creatorGone'),
  };
}

function decodeHook(hook: ApiHook | undefined): Hook {
  return decodePlain(HookSchema, hook, {
    createTime: 0,
    creatorGone: ifSet,
  });
}
