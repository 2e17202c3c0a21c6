import { defineReasons } from '../../../chat/errors/chat-error.js';

export const quietReasons = defineReasons({
  TIME_ZONE_MISSING: [
    'INVALID_ARGUMENT',
    'Give the time zone of the quiet hours as an IANA name, such as Europe/Berlin.',
  ],
  TIME_ZONE_UNKNOWN: [
    'INVALID_ARGUMENT',
    'The server does not know this time zone: give an IANA name, such as Europe/Berlin.',
  ],
  QUIET_HOURS_INVALID: [
    'INVALID_ARGUMENT',
    'Quiet hours need at least one day of the week, and times from 0:00 to 23:59.',
  ],
  QUIET_HOURS_TOO_MANY: [
    'INVALID_ARGUMENT',
    'A week has at most 14 quiet hours: put days with the same times together.',
  ],
  QUIET_TIME_INVALID: [
    'INVALID_ARGUMENT',
    'Quiet can end at any time within the next year: give such a time.',
  ],
  QUIET_WORD_INVALID: [
    'INVALID_ARGUMENT',
    'A word that comes through has 1 to 64 characters in one line: choose another one.',
  ],
  QUIET_WORDS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'At most 100 words can come through in quiet hours: remove one first.',
  ],
  QUIET_PEOPLE_TOO_MANY: [
    'FAILED_PRECONDITION',
    'At most 100 people can come through in quiet hours: remove somebody first.',
  ],
  QUIET_CONVERSATIONS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'At most 200 conversations can have quiet hours of their own: reset one first.',
  ],
});
