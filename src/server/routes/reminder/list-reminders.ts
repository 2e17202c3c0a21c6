import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { ReminderService } from '../../../api/holdfast/v1/reminder_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listReminders = unary(ReminderService.method.listReminders, 'read', async (call) => {
  const caller = await authenticate(call);
  const all = await call.chat.reminders.list(caller);
  const abridge = abridgerFor(caller, all);
  const reminders = all.map(({ conversationId, seq, remindTime, due, message }) => ({
    conversationId,
    seq: BigInt(seq),
    remindTime: timestampFromMs(remindTime),
    due,
    ...(message && { message: encodeMessage(abridge(message)) }),
  }));
  return { reminders };
});
