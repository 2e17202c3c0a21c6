import { isoTime } from '../../../chat/context/iso-time.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import type { Reminder, TextReminder } from '../../../model/reminder.js';

/** It has nothing of the message's content. */
export type ReminderRecord = Omit<Reminder, 'message'>;

const { text, number, flag } = kinds;

export const reminderTables = {
  reminder: defineTable({
    key: keyIn.user<[conversationId: string, seq: number]>('rm'),
    record: defineRecord<ReminderRecord>('reminder about a message', {
      conversationId: text,
      seq: number,
      remindTime: number,
      due: flag,
    }),
    accountExport: {
      position: 110,
      ownOnly: true,
      lines: ({ record: { conversationId, seq, remindTime } }) => [
        { type: 'reminder', conversation_id: conversationId, seq, remind_time: isoTime(remindTime) },
      ],
    },
  }),
  textReminder: defineTable({
    key: keyIn.user<[id: string]>('rmt'),
    record: defineRecord<TextReminder>('reminder with a text', {
      id: text,
      text,
      remindTime: number,
      due: flag,
    }),
    accountExport: {
      position: 170,
      ownOnly: true,
      lines: ({ record }) => [
        { type: 'text_reminder', text: record.text, remind_time: isoTime(record.remindTime) },
      ],
    },
  }),
  /** Written with every change of the list. */
  head: defineTable({
    key: keyIn.user('rmn'),
    record: defineRecord('head of reminders', {}),
    changeEvent: 'reminders',
    export: 'derived',
  }),
  /** For a text reminder, the key has its id in place of the conversation, and 0 as the number. */
  timer: defineTable({
    key: keyIn.service<[time: number, accountId: string, conversationId: string, seq: number]>('rm'),
    record: defineRecord('timer of a reminder', {}),
  }),
};
