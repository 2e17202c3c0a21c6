import { defineReasons } from '../../chat/errors/chat-error.js';

export const scheduledReasons = defineReasons({
  SCHEDULED_ID_INVALID: [
    'INVALID_ARGUMENT',
    'Give the scheduled message an id of 1 to 64 visible ASCII characters, without spaces.',
  ],
  SCHEDULED_TOO_MANY: [
    'FAILED_PRECONDITION',
    'At most 100 messages can be scheduled: send or cancel one first.',
  ],
  SCHEDULED_NOT_FOUND: ['NOT_FOUND', 'There is no such scheduled message: it was sent or cancelled.'],
  SCHEDULED_SENDING: [
    'FAILED_PRECONDITION',
    'This message is being sent: edit or delete it in its conversation.',
  ],
  SCHEDULED_PERSON_GONE: ['FAILED_PRECONDITION', 'This person can no longer receive messages.'],
  SCHEDULED_TOO_LATE: [
    'FAILED_PRECONDITION',
    'The servers could not send this message within a day after its time: choose a new time.',
  ],
  SCHEDULED_HELD: [
    'FAILED_PRECONDITION',
    'The servers were restored to an earlier state, so this message may already have been sent, changed or cancelled: send it, choose a new time, or delete it.',
  ],
});
