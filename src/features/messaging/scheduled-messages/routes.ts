import { ScheduledService } from '../../../api/holdfast/v1/scheduled_pb.js';
import type { ScheduledMessage } from '../../../model/scheduled.js';
import { session } from '../../../rpc/auth/policies.js';
import { decodeSeq, decodeTarget, decodeTime } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { ScheduledStore } from './scheduled-store.js';

const { method } = ScheduledService;

export const scheduledMessageRoutes: Routes<{ readonly scheduled: ScheduledStore }> = [
  unary(method.scheduleMessage, 'change', session, async (call, request, caller) => {
    const { id, text, alsoToGroup, title } = request;
    call.limits.send(caller, Buffer.byteLength(text));
    const message = await call.chat.scheduled.schedule(caller, {
      id,
      text,
      alsoToGroup,
      title,
      target: decodeTarget(request.target),
      sendTime: decodeTime(request.sendTime),
      replyTo: decodeSeq(request.replyToSeq),
      threadSeq: decodeSeq(request.threadSeq),
    });
    return { message: encodeScheduled(message) };
  }),

  unary(method.updateScheduled, 'change', session, async (call, request, caller) => {
    const { id, text } = request;
    call.limits.send(caller, Buffer.byteLength(text ?? ''));
    const sendTime = request.now ? 'now' : decodeTime(request.sendTime);
    return { message: encodeScheduled(await call.chat.scheduled.update(caller, id, { text, sendTime })) };
  }),

  unary(method.cancelScheduled, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    return { cancelled: await call.chat.scheduled.cancel(caller, request.id) };
  }),

  unary(method.listScheduled, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const messages = await call.limits.list(caller.accountId, async () => call.chat.scheduled.list(caller));
    return { messages: messages.map(encodeScheduled) };
  }),
];

function encodeScheduled({ replyTo, refusal, ...message }: ScheduledMessage) {
  return {
    ...message,
    replyToSeq: replyTo,
    refusalReason: refusal?.reason,
    refusalMessage: refusal?.message,
  };
}
