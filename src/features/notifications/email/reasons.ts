import { defineReasons } from '../../../chat/errors/chat-error.js';

export const mailReasons = defineReasons({
  MAIL_OFF: [
    'FAILED_PRECONDITION',
    "Email isn't set up on this server. Ask the server operator to configure a mail server.",
  ],
  MAIL_ADDRESS_INVALID: [
    'INVALID_ARGUMENT',
    "This email address isn't valid. Enter an address like ann@example.org.",
  ],
  MAIL_ADDRESS_REFUSED: [
    'FAILED_PRECONDITION',
    "The mail server doesn't recognize this address. Check the spelling.",
  ],
  // UNAVAILABLE would make clients ask another server at once.
  MAIL_NOT_SENT: [
    'FAILED_PRECONDITION',
    "The mail server didn't accept the email. Try again in a few minutes.",
  ],
  MAIL_CODE_WRONG: [
    'INVALID_ARGUMENT',
    'This code is incorrect or has expired. Enter the latest code you received, or request a new one.',
  ],
  MAIL_CODES_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    "You've requested too many codes. Use the latest one, or try again tomorrow.",
  ],
});
