import { defineReasons } from '../../chat/errors/chat-error.js';

export const drillReasons = defineReasons({
  DRILL_NOT_FOUND: ['NOT_FOUND', 'There is no such drill, or it has ended.'],
  DRILL_INVALID: [
    'INVALID_ARGUMENT',
    'Give a valid id, at most 100 names, a time within the next year, and at most 365 days between drills.',
  ],
});
