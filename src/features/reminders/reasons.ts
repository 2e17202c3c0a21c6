import { defineReasons } from '../../chat/errors/chat-error.js';

export const reminderReasons = defineReasons({
  REMINDERS_TOO_MANY: ['FAILED_PRECONDITION', 'You can have up to 100 reminders. Remove some first.'],
});
