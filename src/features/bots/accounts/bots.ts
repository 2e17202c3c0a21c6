import type {
  Bot,
  BotChange,
  BotReach,
  BotScope,
  Hook,
  HookSettings,
  NewBotToken,
} from '../../../model/bots.js';
import type { Caller, Conversation } from '../../../chat/context/types.js';
import type { CreateGroupRequest } from '../../../chat/groups/groups.js';

/** `address`: where the call comes from, for the audit log. */
export type BotOwner = Caller & { readonly address?: string };

/** `name`: with or without the mark. */
export type BotRequest = { readonly conversationId: string; readonly name: string };
export type HookRequest = { readonly conversationId: string; readonly hookId: string };

/** See BotService in proto/holdfast/v1/bot.proto. Methods that write throw UPGRADE_UNFINISHED before schema 4. */
export interface Bots {
  create(caller: BotOwner, request: BotRequest): Promise<Bot>;
  list(caller: Caller, conversationId: string): Promise<readonly Bot[]>;
  update(caller: BotOwner, request: BotRequest & BotChange): Promise<Bot>;
  listAvailable(caller: Caller, conversationId: string): Promise<readonly Bot[]>;
  add(caller: BotOwner, request: BotRequest): Promise<Bot>;
  /** The bot owns the new group, together with the first person whom it names. Throws BOT_REACH_DENIED. */
  createGroup(bot: Caller, request: CreateGroupRequest): Promise<Conversation>;
  remove(caller: BotOwner, request: BotRequest): Promise<void>;
  createToken(
    caller: BotOwner,
    request: BotRequest & {
      readonly scope: BotScope | undefined;
      readonly reach?: BotReach | undefined;
      readonly label: string;
      readonly urgentAlerts?: boolean;
      readonly urgent?: boolean;
    },
  ): Promise<NewBotToken>;
  revokeToken(caller: BotOwner, request: BotRequest & { readonly tokenId: string }): Promise<void>;
  createHook(caller: BotOwner, request: BotRequest & HookSettings): Promise<{ hook: Hook; secret: string }>;
  deleteHook(caller: BotOwner, request: HookRequest): Promise<void>;
  resumeHook(caller: BotOwner, request: HookRequest): Promise<void>;
}
