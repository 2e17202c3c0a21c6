import { timestampMs } from '@bufbuild/protobuf/wkt';
import { ReminderService } from '../../../api/holdfast/v1/reminder_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { Reminders } from './reminders.js';

const { method } = ReminderService;

export const reminderRoutes: Routes<{ readonly reminders: Reminders }> = [
  unary(method.setReminder, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    // Each request leaves a timer, so it counts as a short message.
    call.limits.send(caller, 0);
    await call.chat.reminders.set(caller, {
      conversationId: request.conversationId,
      seq: decodeSeq(request.seq),
      remindTime: request.remindTime ? timestampMs(request.remindTime) : 0,
    });
    return {};
  }),

  unary(method.setTextReminder, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { id, text, remindTime } = request;
    call.limits.send(caller, Buffer.byteLength(text));
    await call.chat.reminders.setText(caller, {
      id,
      text,
      remindTime: remindTime ? timestampMs(remindTime) : 0,
    });
    return {};
  }),

  unary(method.listReminders, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const [all, texts] = await Promise.all([
      call.chat.reminders.list(caller),
      call.chat.reminders.listTexts(caller),
    ]);
    const abridge = abridgerFor(caller, [...all, ...texts]);
    const reminders = all.map((one) => ({ ...one, message: one.message && abridge(one.message) }));
    return { reminders, textReminders: texts };
  }),

  unary(method.removeReminder, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { id, conversationId, seq } = request;
    const target = id === '' ? { conversationId, seq: decodeSeq(seq) } : { id };
    return { removed: await call.chat.reminders.remove(caller, target) };
  }),
];
