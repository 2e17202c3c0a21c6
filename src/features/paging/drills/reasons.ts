import { defineReasons } from '../../../chat/errors/chat-error.js';

export const drillReasons = defineReasons({
  DRILL_NOT_FOUND: ['NOT_FOUND', "This drill has ended or doesn't exist."],
  DRILL_INVALID: [
    'INVALID_ARGUMENT',
    "These drill settings aren't valid. Check the drill ID, and list no more than 100 people and teams. A scheduled drill must start within the next year. Drills can be up to 365 days apart.",
  ],
});
