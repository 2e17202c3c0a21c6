import { timestampMs } from '@bufbuild/protobuf/wkt';
import { ReminderService } from '../../../api/holdfast/v1/reminder_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const setReminder = unary(ReminderService.method.setReminder, 'change', async (call, request) => {
  const caller = await authenticate(call);
  // Each request leaves a timer, so it counts as a short message.
  call.limits.send(caller, 0);
  await call.chat.reminders.set(caller, {
    conversationId: request.conversationId,
    seq: decodeSeq(request.seq),
    remindTime: request.remindTime ? timestampMs(request.remindTime) : 0,
  });
  return {};
});
