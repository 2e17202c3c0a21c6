import { defineReasons } from '../../../chat/errors/chat-error.js';

export const secretRotationReasons = defineReasons({
  REQUEST_CANCELLED: [
    'CANCELLED',
    'The request was canceled, but it may still have succeeded. Check before you try again.',
  ],
});
