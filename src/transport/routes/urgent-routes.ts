import { UrgentService } from '../../api/holdfast/v1/urgent_pb.js';
import type { Chat } from '../../features/create-chat.js';
import { encodeTimelineEntry } from '../../wire/urgent-timeline.js';
import { requireOwnMessage } from '../../rpc/auth/bot-scopes.js';
import { session } from '../../rpc/auth/policies.js';
import { decodeSeq, decodeTime } from '../../rpc/codec/decode.js';
import { unary, type Routes } from '../../rpc/route.js';

const { method } = UrgentService;

export const urgentRoutes: Routes<Chat> = [
  unary(
    method.acknowledgeMessage,
    'change',
    { ...session, breakGlass: true, priority: 'send' },
    async (call, request, caller) => {
      const target = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
      const message = await call.chat.urgent.acknowledge(caller, target, decodeTime(request.openTime));
      return { message };
    },
  ),

  unary(
    method.cancelUrgent,
    'change',
    { ...session, bots: 'write', withoutCreator: 'limited', breakGlass: true, priority: 'send' },
    async (call, request, caller) => {
      const target = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
      await requireOwnMessage(call.chat, caller, target);
      return { message: await call.chat.urgent.cancel(caller, target) };
    },
  ),

  unary(
    method.listUrgentTimeline,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      const target = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
      const { entries, ...rest } = await call.chat.urgent.timeline(caller, target, request);
      return { entries: entries.map(encodeTimelineEntry), ...rest };
    },
  ),

  unary(method.previewUrgent, 'read', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { people, count } = await call.chat.messages.previewUrgent(
      caller,
      request.conversationId,
      request.text,
    );
    return { recipients: people.map(({ accountId, username }) => ({ accountId, username })), count };
  }),
];
