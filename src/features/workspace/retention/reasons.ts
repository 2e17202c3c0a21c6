import { defineReasons } from '../../../chat/errors/chat-error.js';

export const retentionReasons = defineReasons({
  HOLDS_TOO_MANY: ['FAILED_PRECONDITION', 'A workspace can have up to 100 legal holds. Release one first.'],
});
