import { defineReasons } from '../../../chat/errors/chat-error.js';

export const mailReasons = defineReasons({
  MAIL_OFF: [
    'FAILED_PRECONDITION',
    'This server sends no mail: ask its administrator to name a mail server.',
  ],
  MAIL_ADDRESS_INVALID: [
    'INVALID_ARGUMENT',
    'This is not an e-mail address: give one such as ann@example.org.',
  ],
  MAIL_ADDRESS_REFUSED: [
    'FAILED_PRECONDITION',
    'The mail server does not know this address: check its spelling.',
  ],
  // UNAVAILABLE would make clients ask another server at once.
  MAIL_NOT_SENT: [
    'FAILED_PRECONDITION',
    'The mail server did not take the message: try again in some minutes.',
  ],
  MAIL_CODE_WRONG: [
    'INVALID_ARGUMENT',
    'This code is wrong or no longer valid: enter the last one that you were sent, or ask for another one.',
  ],
  MAIL_CODES_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many codes were sent: use the last one, or try again tomorrow.',
  ],
});
