import type { Reminder } from '../../model/reminder.js';
import { printable } from './printable.js';
import { urgencyNote } from './urgency-note.js';

/** The message of a reminder, in one line for a terminal. */
export function reminderText({ message }: Reminder): string {
  if (!message) return '(not available to you)';
  const sender = message.senderDeleted ? '(deleted account)' : message.sender;
  const text = message.deleted ? '(deleted)' : message.text.replace(/\s+/g, ' ');
  return printable(`${sender}${urgencyNote(message)}: ${text}`);
}
