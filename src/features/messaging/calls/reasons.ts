import { defineReasons } from '../../../chat/errors/chat-error.js';

export const callReasons = defineReasons({
  VOICE_CALLS_OFF: [
    'FAILED_PRECONDITION',
    'Calls are turned off in this workspace. Ask the server operator to turn them on.',
  ],
  VOICE_GROUP_TOO_LARGE: [
    'FAILED_PRECONDITION',
    "Calls aren't available in channels with more than 200 members. Create a smaller channel.",
  ],
  VOICE_RING_INVALID: [
    'FAILED_PRECONDITION',
    'You can only ring other members who are allowed to post in this channel.',
  ],
  VOICE_RINGS_TOO_MANY: ['RESOURCE_EXHAUSTED', "You've rung too often. Try again in a few minutes."],
  VOICE_SIGNAL_INVALID: ['INVALID_ARGUMENT', 'A call signal must be 1 byte to 32 KiB of UTF-8 text.'],
});
