import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { conversationId, id, seq, time } from '../../../export-format/line-fields.js';
import { accountLinesOfTable } from '../../../export-format/table-lines.js';
import { clientIdPattern } from '../../../model/limits.js';
import { isReminderText } from '../../../model/reminder.js';
import { reminderTables } from './tables.js';

export const reminderLines = accountLinesOfTable({
  table: reminderTables.reminder,
  position: 50,
  noun: 'a reminder',
  // Files that were made for 0.4.0 can have reminders before an account's other lines.
  anywhere: true,
  schema: z.strictObject({
    type: z.literal('reminder'),
    account_id: id,
    conversation_id: conversationId,
    seq,
    remind_time: time,
    due: z.boolean(),
  }),
  toLine: ({ record }) => ({
    conversation_id: record.conversationId,
    seq: record.seq,
    remind_time: isoTime(record.remindTime),
    due: record.due,
  }),
  toRows({ account_id: accountId, conversation_id: conversationId, seq, remind_time, due }) {
    const remindTime = Math.max(0, Date.parse(remind_time));
    const row = reminderTables.reminder
      .at(accountId, conversationId, seq)
      .with({ conversationId, seq, remindTime, due });
    return due ? [row] : [row, reminderTables.timer.at(remindTime, accountId, conversationId, seq).with({})];
  },
});

export const textReminderLines = accountLinesOfTable({
  table: reminderTables.textReminder,
  position: 60,
  noun: 'a text reminder',
  schema: z.strictObject({
    type: z.literal('text_reminder'),
    account_id: id,
    id: z.string().regex(clientIdPattern),
    text: z.string().refine(isReminderText),
    remind_time: time,
    due: z.boolean(),
  }),
  toLine: ({ record }) => ({
    id: record.id,
    text: record.text,
    remind_time: isoTime(record.remindTime),
    due: record.due,
  }),
  toRows({ account_id: accountId, id: reminderId, text, remind_time, due }) {
    const remindTime = Math.max(0, Date.parse(remind_time));
    const row = reminderTables.textReminder
      .at(accountId, reminderId)
      .with({ id: reminderId, text, remindTime, due });
    return due ? [row] : [row, reminderTables.timer.at(remindTime, accountId, reminderId, 0).with({})];
  },
});
