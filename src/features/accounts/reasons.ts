import { defineReasons } from '../../chat/errors/chat-error.js';

export const accountReasons = defineReasons({
  PASSWORD_EXISTS: ['FAILED_PRECONDITION', 'You have a password already: change it with the old one.'],
});
