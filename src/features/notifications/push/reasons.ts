import { defineReasons } from '../../../chat/errors/chat-error.js';

export const pushReasons = defineReasons({
  PUSH_OFF: [
    'FAILED_PRECONDITION',
    'This server sends no notifications to devices: ask its administrator to turn them on.',
  ],
  PUSH_ENDPOINT_INVALID: [
    'INVALID_ARGUMENT',
    'The server cannot call this address: give the endpoint of a PushSubscription, with HTTPS.',
  ],
  PUSH_KEYS_INVALID: [
    'INVALID_ARGUMENT',
    "These are not a device's keys: give `p256dh` and `auth` of a PushSubscription.",
  ],
});
