import type { Message, Time } from './types.js';

export const maxReminders = 100;

/** The message that a reminder is about. A person has at most one reminder for each. */
export type ReminderTarget = { readonly conversationId: string; readonly seq: number };

export type ReminderRequest = ReminderTarget & { readonly remindTime: Time };

export type Reminder = ReminderRequest & {
  readonly due: boolean;
  /** Missing if the person can no longer read it. */
  readonly message?: Message;
};

/** The same on all devices and in pushes, so that a device shows one notification. */
export function reminderTag({ conversationId, seq }: ReminderTarget): string {
  return `reminder ${conversationId} ${seq}`;
}
