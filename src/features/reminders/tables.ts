import { isoTime } from '../../chat/context/iso-time.js';
import { keyIn } from '../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../chat/tables/record.js';
import { defineTable } from '../../chat/tables/table.js';
import type { Reminder } from '../../model/reminder.js';

/** It has nothing of the message's content. */
export type ReminderRecord = Omit<Reminder, 'message'>;

const { text, number, flag } = kinds;

export const reminderTables = {
  reminder: defineTable({
    key: keyIn.user<[conversationId: string, seq: number]>('rm'),
    record: defineRecord<ReminderRecord>('reminder about a message', 1, {
      conversationId: text,
      seq: number,
      remindTime: number,
      due: flag,
    }),
    sinceSchema: 6,
    accountExport: {
      position: 110,
      ownOnly: true,
      lines: ({ record: { conversationId, seq, remindTime } }) => [
        { type: 'reminder', conversation_id: conversationId, seq, remind_time: isoTime(remindTime) },
      ],
    },
  }),
  /** Written with every change of the list. */
  head: defineTable({
    key: keyIn.user('rmn'),
    record: defineRecord<object>('head of reminders', 1, {}),
    sinceSchema: 6,
    changeEvent: 'reminders',
    export: 'derived',
  }),
  timer: defineTable({
    key: keyIn.service<[time: number, accountId: string, conversationId: string, seq: number]>('rm'),
    record: defineRecord<object>('timer of a reminder', 1, {}),
    sinceSchema: 6,
  }),
};
