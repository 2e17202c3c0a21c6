import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import type { Caller } from '../../../chat/context/types.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import type { UrgentAlert } from '../../../model/alerts.js';
import { requireOwnMessage } from '../../../rpc/auth/bot-scopes.js';
import { session } from '../../../rpc/auth/policies.js';
import { decodeSeq, decodeTime } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { AlertLists } from './alert-lists.js';

type Services = { readonly alertLists: AlertLists };

const { method } = UrgentService;
const working = { ...session, bots: 'write', breakGlass: true, priority: 'send' } as const;
const resolving = { ...working, withoutCreator: 'limited' } as const;
const listing = { ...session, bots: 'read', breakGlass: true } as const;

export const alertRoutes: Routes<Services> = [
  unary(method.resolveUrgent, 'change', resolving, async (call, request, caller) => {
    await requireOwnMessage(call.chat, caller, requestOf(request));
    return { message: await call.chat.urgent.resolve(caller, requestOf(request)) };
  }),

  unary(method.snoozeUrgent, 'change', working, async (call, request, caller) => {
    call.limits.send(caller, 0);
    return { message: await call.chat.urgent.snooze(caller, requestOf(request), request.seconds) };
  }),

  unary(method.escalateUrgent, 'change', working, async (call, request, caller) => {
    call.limits.send(caller, 0);
    return { message: await call.chat.urgent.escalate(caller, requestOf(request)) };
  }),

  unary(method.handOverUrgent, 'change', working, async (call, request, caller) => {
    call.limits.send(caller, 0);
    return { message: await call.chat.urgent.handOver(caller, requestOf(request), request.to) };
  }),

  unary(method.listUnresolvedAlerts, 'read', listing, async (call, { conversationId }, caller) => {
    const { alerts, incomplete } = await call.limits.list(caller.accountId, async () =>
      call.chat.alertLists.unresolved(caller, conversationId),
    );
    return { alerts: encodeAlerts(caller, alerts), incomplete };
  }),

  unary(method.listAlertHistory, 'read', listing, async (call, request, caller) => {
    const query = { ...request, since: decodeTime(request.since), until: decodeTime(request.until) };
    const { items, ...rest } = await call.limits.list(caller.accountId, async () =>
      call.chat.alertLists.history(caller, query),
    );
    return { alerts: encodeAlerts(caller, items), ...rest };
  }),
];

function requestOf({
  conversationId,
  seq,
  clientRequestId = '',
}: {
  conversationId: string;
  seq: bigint;
  clientRequestId?: string;
}) {
  return { conversationId, seq: decodeSeq(seq), requestId: clientRequestId };
}

function encodeAlerts(caller: Caller, alerts: readonly UrgentAlert[]) {
  const abridge = abridgerFor(caller, alerts);
  return alerts.map((alert) => ({ ...alert, message: abridge(alert.message) }));
}
