import { ReminderService } from '../../../api/holdfast/v1/reminder_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const removeReminder = unary(
  ReminderService.method.removeReminder,
  'change',
  async (call, request) => {
    const caller = await authenticate(call);
    const target = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
    return { removed: await call.chat.reminders.remove(caller, target) };
  },
);
