import { BotService } from '../../../api/holdfast/v1/bot_pb.js';
import { reachNames, scopeNames } from '../../../wire/bot-names.js';
import { encodeToken } from '../../codec/encode-bots.js';
import { linkOrigins } from '../../http/page-link.js';
import { webhookPath } from '../../http/webhook-requests.js';
import { unary } from '../../rpc/route.js';
import { ownerOf } from './owner-of.js';

export const createBotToken = unary(BotService.method.createBotToken, 'change', async (call, request) => {
  const caller = await ownerOf(call);
  call.limits.botAccess(caller);
  const { conversationId, name, label, urgentAlerts, urgent } = request;
  const scope = scopeNames.nameOf(request.scope);
  const reach = reachNames.nameOf(request.reach);
  const made = await call.chat.bots.createToken(caller, {
    conversationId,
    name,
    label,
    scope,
    reach,
    urgentAlerts,
    urgent,
  });
  const webServers = linkOrigins(call.addresses);
  const pages = scope === 'read' ? [] : webServers.length > 0 ? webServers : [''];
  const webhookUrls = pages.map((page) => `${page.replace(/\/$/, '')}${webhookPath}${made.token}`);
  return { info: encodeToken(made), token: made.token, webhookUrls };
});
