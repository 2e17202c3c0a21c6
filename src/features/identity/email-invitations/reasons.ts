import { defineReasons } from '../../../chat/errors/chat-error.js';

export const invitationReasons = defineReasons({
  ADDRESS_LIST_UNREADABLE: [
    'INVALID_ARGUMENT',
    'This file isn\'t UTF-8 text. In your spreadsheet app, save it as "CSV UTF-8" and try again.',
  ],
  ADDRESS_LIST_MALFORMED: [
    'INVALID_ARGUMENT',
    'A quotation mark in this table is never closed. Correct it, or save the file again from your spreadsheet app.',
  ],
  ADDRESS_LIST_TOO_LONG: [
    'INVALID_ARGUMENT',
    'You can invite up to 10,000 people at a time, from up to 1 MB of text. Split the list, or remove unused columns.',
  ],
  EMAIL_INVITATION_ENDED: [
    'NOT_FOUND',
    'This invitation has expired, was already used, or was replaced by a newer one. If you already have an account, sign in. Otherwise, ask an admin to invite you again.',
  ],
});
