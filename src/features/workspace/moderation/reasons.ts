import { defineReasons } from '../../../chat/errors/chat-error.js';

export const moderationReasons = defineReasons({
  EVENT_NOT_REPORTABLE: ['FAILED_PRECONDITION', "System messages can't be reported."],
  OWN_MESSAGE_REPORTED: ['FAILED_PRECONDITION', "You can't report your own message. Delete it instead."],
  REPORTS_IN_GROUPS_ONLY: [
    'FAILED_PRECONDITION',
    "You can't report a direct message, because only channels have moderators. Block the person instead.",
  ],
  REPORT_REASON_TOO_LONG: ['INVALID_ARGUMENT', 'This reason is too long. Use 500 characters or fewer.'],
  REPORT_REASON_INVALID: [
    'INVALID_ARGUMENT',
    "A reason can't contain control characters. Remove them and try again.",
  ],
});
