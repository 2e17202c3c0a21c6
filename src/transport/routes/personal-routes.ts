import { PersonalService } from '../../api/holdfast/v1/personal_pb.js';
import { sections } from '../../wire/names.js';
import { session } from '../../rpc/auth/policies.js';
import { decodeSeq } from '../../rpc/codec/decode.js';
import { unary, type Route } from '../../rpc/route.js';

const { method } = PersonalService;

export const personalRoutes: readonly Route[] = [
  unary(method.markUnread, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    call.limits.send(caller, 0);
    const seq = decodeSeq(request.fromSeq);
    if (seq > 0) await call.chat.conversations.markUnreadFrom(caller, request.conversationId, seq);
    else await call.chat.conversations.markUnread(caller, request.conversationId);
    return {};
  }),

  unary(method.markAllRead, 'change', { ...session, breakGlass: true }, async (call, _, caller) => {
    call.limits.send(caller, 0);
    return { conversationCount: await call.chat.conversations.markAllRead(caller) };
  }),

  unary(method.setSection, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    call.limits.send(caller, 0);
    const section = sections.nameOf(request.section) ?? 'main';
    await call.chat.conversations.setSection(caller, request.conversationId, section);
    return {};
  }),
];
