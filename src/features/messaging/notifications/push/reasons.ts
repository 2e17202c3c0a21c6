import { defineReasons } from '../../../../chat/errors/chat-error.js';

export const pushReasons = defineReasons({
  PUSH_OFF: [
    'FAILED_PRECONDITION',
    'Push notifications are turned off on this server. Ask the server operator to turn them on.',
  ],
  PUSH_ENDPOINT_INVALID: [
    'INVALID_ARGUMENT',
    "The server can't send to this URL. Use the HTTPS endpoint of a PushSubscription.",
  ],
  PUSH_KEYS_INVALID: [
    'INVALID_ARGUMENT',
    "These push keys aren't valid. Use `p256dh` and `auth` from a PushSubscription.",
  ],
});
