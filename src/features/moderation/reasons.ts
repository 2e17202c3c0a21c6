import { defineReasons } from '../../chat/errors/chat-error.js';

export const moderationReasons = defineReasons({
  EVENT_NOT_REPORTABLE: [
    'FAILED_PRECONDITION',
    'This message was not written by a person, so it cannot be reported.',
  ],
  OWN_MESSAGE_REPORTED: [
    'FAILED_PRECONDITION',
    'This is your own message: delete it instead of reporting it.',
  ],
  REPORTS_IN_GROUPS_ONLY: [
    'FAILED_PRECONDITION',
    'A conversation between two people has no moderators: block the person instead.',
  ],
  REPORT_REASON_TOO_LONG: ['INVALID_ARGUMENT', 'A reason has at most 500 characters: choose a shorter one.'],
  REPORT_REASON_INVALID: ['INVALID_ARGUMENT', 'A reason is plain text: remove control characters.'],
});
