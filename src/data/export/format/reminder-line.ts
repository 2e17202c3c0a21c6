import { z } from 'zod';
import { reminderTables } from '../../../features/reminders/tables.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import { isoTime } from '../../store-io/moment-reader.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { conversationId, id, seq, time } from './line-fields.js';

/** A reminder about a message. Since version 6. Among an account's lines, ordered by conversation and message. */
export const reminderLine = z.strictObject({
  type: z.literal('reminder'),
  account_id: id,
  conversation_id: conversationId,
  seq,
  remind_time: time,
  due: z.boolean(),
});

export type ReminderLine = z.infer<typeof reminderLine>;

export async function* exportReminders(
  reader: MomentReader,
  accountId: string,
): AsyncGenerator<ReminderLine> {
  for await (const { value } of reader.entries(reminderTables.reminder.range(accountId))) {
    const record = reminderTables.reminder.decode(value);
    yield {
      type: 'reminder',
      account_id: accountId,
      conversation_id: record.conversationId,
      seq: record.seq,
      remind_time: isoTime(record.remindTime),
      due: record.due,
    };
  }
}

export function reminderRows(line: ReminderLine): readonly NewEntry[] {
  const { account_id: accountId, due } = line;
  const record = {
    conversationId: line.conversation_id,
    seq: line.seq,
    remindTime: Math.max(0, Date.parse(line.remind_time)),
    due,
  };
  const row = {
    key: reminderTables.reminder.key(accountId, record.conversationId, record.seq),
    value: reminderTables.reminder.encode(record),
  };
  return due
    ? [row]
    : [
        row,
        {
          key: reminderTables.timer.key(record.remindTime, accountId, record.conversationId, record.seq),
          value: reminderTables.timer.encode({}),
        },
      ];
}

/** Whether `line` may follow `before`, the account's last line of this type. */
export function followsReminder(before: ReminderLine | undefined, line: ReminderLine): boolean {
  if (!before) return true;
  return line.conversation_id === before.conversation_id
    ? line.seq > before.seq
    : line.conversation_id > before.conversation_id;
}
