import {
  BotReachSchema,
  BotScopeSchema,
  BotService,
  HookEventSchema,
} from '../../../api/holdfast/v1/bot_pb.js';
import type { Caller } from '../../../chat/context/types.js';
import { session } from '../../../rpc/auth/policies.js';
import { linkOrigins } from '../../../rpc/http/page-link.js';
import type { RequestContext } from '../../../rpc/request-context.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { namesOf } from '../../../wire/enum-names.js';
import type { BotOwner } from './accounts/bot-audit-log.js';
import type { Bots } from './bots.js';
import { webhookPath, type Bot, type BotToken } from '../../../model/bots.js';

type Services = { readonly bots: Bots };

const { method } = BotService;

export const botRoutes: Routes<Services> = [
  unary(method.createBot, 'change', session, async (call, request, caller) => {
    call.limits.creation(call.address);
    return { bot: encodeBot(await call.chat.bots.create(ownerOf(call, caller), request)) };
  }),

  unary(method.listBots, 'read', { ...session, bots: 'read' }, async (call, request, caller) => {
    const bots = await call.chat.bots.list(caller, request.conversationId);
    return { bots: bots.map(encodeBot) };
  }),

  unary(method.removeBot, 'change', session, async (call, request, caller) => {
    await call.chat.bots.remove(ownerOf(call, caller), request);
    return {};
  }),

  unary(method.createBotToken, 'change', session, async (call, request, caller) => {
    call.limits.botAccess(caller);
    const scope = namesOf(BotScopeSchema).nameOf(request.scope);
    const reach = namesOf(BotReachSchema).nameOf(request.reach);
    const made = await call.chat.bots.createToken(ownerOf(call, caller), { ...request, scope, reach });
    const webServers = linkOrigins(call.addresses);
    const pages = scope === 'read' ? [] : webServers.length > 0 ? webServers : [''];
    const webhookUrls = pages.map((page) => `${page.replace(/\/$/, '')}${webhookPath}${made.token}`);
    return { info: encodeToken(made), token: made.token, webhookUrls };
  }),

  unary(method.revokeBotToken, 'change', session, async (call, request, caller) => {
    await call.chat.bots.revokeToken(ownerOf(call, caller), request);
    return {};
  }),

  unary(method.createHook, 'change', session, async (call, request, caller) => {
    call.limits.botAccess(caller);
    const events = request.events.flatMap((one) => namesOf(HookEventSchema).nameOf(one) ?? []);
    return call.chat.bots.createHook(ownerOf(call, caller), { ...request, events });
  }),

  unary(method.deleteHook, 'change', session, async (call, request, caller) => {
    await call.chat.bots.deleteHook(ownerOf(call, caller), request);
    return {};
  }),

  unary(method.resumeHook, 'change', session, async (call, request, caller) => {
    await call.chat.bots.resumeHook(ownerOf(call, caller), request);
    return {};
  }),

  unary(method.updateBot, 'change', session, async (call, request, caller) => {
    call.limits.botAccess(caller);
    return { bot: encodeBot(await call.chat.bots.update(ownerOf(call, caller), request)) };
  }),

  unary(method.listAvailableBots, 'read', session, async (call, request, caller) => {
    const bots = await call.chat.bots.listAvailable(ownerOf(call, caller), request.conversationId);
    return { bots: bots.map(encodeBot) };
  }),

  unary(method.addBot, 'change', session, async (call, request, caller) => {
    call.limits.botAccess(caller);
    return { bot: encodeBot(await call.chat.bots.add(ownerOf(call, caller), request)) };
  }),
];

/** The caller, with its address for the audit log. */
function ownerOf({ address }: RequestContext<Services>, caller: Caller): BotOwner {
  return { ...caller, address };
}

function encodeBot(bot: Bot) {
  return { ...bot, tokens: bot.tokens.map(encodeToken) };
}

function encodeToken(token: BotToken) {
  return { ...token, reach: token.reach ?? 'home' };
}
