import { defineReasons } from '../../../chat/errors/chat-error.js';

export const scheduledReasons = defineReasons({
  SCHEDULED_ID_INVALID: [
    'INVALID_ARGUMENT',
    'The ID of a scheduled message must be 1 to 64 visible ASCII characters, without spaces.',
  ],
  SCHEDULED_TOO_MANY: [
    'FAILED_PRECONDITION',
    'You can schedule up to 100 messages. Send or cancel one first.',
  ],
  SCHEDULED_NOT_FOUND: ['NOT_FOUND', 'This message is no longer scheduled. It was already sent or canceled.'],
  SCHEDULED_SENDING: [
    'FAILED_PRECONDITION',
    'This message is already being sent. Edit or delete it in the conversation.',
  ],
  SCHEDULED_PERSON_GONE: ['FAILED_PRECONDITION', 'This person can no longer receive messages.'],
  SCHEDULED_TOO_LATE: [
    'FAILED_PRECONDITION',
    "This message couldn't be sent within a day of its scheduled time. Choose a new time.",
  ],
  SCHEDULED_HELD: [
    'FAILED_PRECONDITION',
    'The workspace was restored to an earlier state, so this message may already have been sent, changed or canceled. Send it now, reschedule it, or delete it.',
  ],
});
