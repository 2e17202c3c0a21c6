import { defineReasons } from '../../../chat/errors/chat-error.js';

export const savedReasons = defineReasons({
  SAVED_TOO_MANY: ['FAILED_PRECONDITION', 'You can save up to 1,000 messages. Remove some first.'],
});
