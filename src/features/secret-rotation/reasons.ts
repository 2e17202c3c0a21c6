import { defineReasons } from '../../chat/errors/chat-error.js';

export const secretRotationReasons = defineReasons({
  REQUEST_CANCELLED: ['CANCELLED', 'The request was cancelled: a change may have been made all the same.'],
});
