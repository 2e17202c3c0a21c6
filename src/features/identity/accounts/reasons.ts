import { defineReasons } from '../../../chat/errors/chat-error.js';

export const accountReasons = defineReasons({
  PASSWORD_EXISTS: [
    'FAILED_PRECONDITION',
    'You already have a password. To change it, enter your current password.',
  ],
});
