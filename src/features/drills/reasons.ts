import { defineReasons } from '../../chat/errors/chat-error.js';

export const drillReasons = defineReasons({
  DRILL_NOT_FOUND: ['NOT_FOUND', "This drill has ended or doesn't exist."],
  DRILL_INVALID: [
    'INVALID_ARGUMENT',
    "These drill settings aren't valid. Use a valid ID, up to 100 names, a time within the next year, and up to 365 days between drills.",
  ],
});
