import { defineReasons } from '../../chat/errors/chat-error.js';

export const retentionReasons = defineReasons({
  HOLDS_TOO_MANY: ['FAILED_PRECONDITION', 'There can be at most 100 legal holds: end one of them first.'],
});
