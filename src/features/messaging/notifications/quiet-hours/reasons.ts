import { defineReasons } from '../../../../chat/errors/chat-error.js';

export const quietReasons = defineReasons({
  TIME_ZONE_MISSING: [
    'INVALID_ARGUMENT',
    'Quiet hours need a time zone. Use an IANA name, such as Europe/Berlin.',
  ],
  QUIET_HOURS_INVALID: [
    'INVALID_ARGUMENT',
    "These quiet hours aren't valid. Choose at least one day. Times must be between 0:00 and 23:59.",
  ],
  QUIET_HOURS_TOO_MANY: [
    'INVALID_ARGUMENT',
    'Quiet hours can have up to 14 time ranges. Combine days that have the same times.',
  ],
  QUIET_TIME_INVALID: [
    'INVALID_ARGUMENT',
    'You can pause notifications for up to a year. Choose an end time within the next year.',
  ],
  QUIET_WORD_INVALID: [
    'INVALID_ARGUMENT',
    "This keyword isn't valid. Use 1 to 64 characters, without line breaks.",
  ],
  QUIET_WORDS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'You can have up to 100 keywords that notify you during quiet hours. Remove one first.',
  ],
  QUIET_PEOPLE_TOO_MANY: [
    'FAILED_PRECONDITION',
    'Up to 100 people can notify you during quiet hours. Remove someone first.',
  ],
  QUIET_CONVERSATIONS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'Up to 200 conversations can have their own quiet hours. Reset one first.',
  ],
});
