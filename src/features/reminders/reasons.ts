import { defineReasons } from '../../chat/errors/chat-error.js';

export const reminderReasons = defineReasons({
  REMINDERS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'You can have at most 100 reminders: remove some of them first.',
  ],
});
