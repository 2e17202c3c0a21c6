import { defineReasons } from '../../../chat/errors/chat-error.js';

export const passwordResetReasons = defineReasons({
  RESET_BY_EMAIL_OFF: [
    'FAILED_PRECONDITION',
    "This workspace doesn't send password reset emails. Ask an admin for a reset link.",
  ],
  RESET_ACCOUNT_INVALID: ['INVALID_ARGUMENT', 'Enter your username or email address.'],
  RESET_REQUESTS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many password resets were requested. Try again in a minute.',
  ],
});
