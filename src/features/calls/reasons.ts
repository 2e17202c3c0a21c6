import { defineReasons } from '../../chat/errors/chat-error.js';

export const callReasons = defineReasons({
  VOICE_CALLS_OFF: ['FAILED_PRECONDITION', 'Calls are turned off on this service: ask its operator.'],
  VOICE_GROUP_TOO_LARGE: [
    'FAILED_PRECONDITION',
    'Groups with more than 200 members have no calls: create a smaller group.',
  ],
  VOICE_SIGNAL_INVALID: ['INVALID_ARGUMENT', 'The signal of a call has 1 byte to 32 KiB of UTF-8.'],
});
