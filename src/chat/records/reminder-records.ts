import type { Reminder } from '../../model/reminder.js';
import { defineRecord, kinds } from './record.js';

/** Partition user: a reminder about a message. It has nothing of the message's content. */
export type ReminderRecord = Omit<Reminder, 'message'>;

const { text, number, flag } = kinds;

export const reminderRecords = {
  messageReminder: defineRecord<ReminderRecord>('reminder about a message', 1, {
    conversationId: text,
    seq: number,
    remindTime: number,
    due: flag,
  }),
  /** Partition user: written with every change, for the event streams. */
  reminderHead: defineRecord<object>('head of reminders', 1, {}),
  /** Partition service: its key says when to look at which reminder. */
  reminderTimer: defineRecord<object>('timer of a reminder', 1, {}),
};
