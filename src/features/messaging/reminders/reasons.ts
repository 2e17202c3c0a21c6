import { defineReasons } from '../../../chat/errors/chat-error.js';

export const reminderReasons = defineReasons({
  REMINDER_INVALID: ['INVALID_ARGUMENT', 'A reminder needs an ID and one line of up to 500 characters.'],
  REMINDERS_TOO_MANY: ['FAILED_PRECONDITION', 'You can have up to 100 reminders. Remove some first.'],
});
