import { defineReasons } from '../../../chat/errors/chat-error.js';

export const contactReasons = defineReasons({
  CONTACT_KIND_OFF: [
    'FAILED_PRECONDITION',
    "This kind of contact method isn't set up on this server. Ask an owner to set up its provider.",
  ],
  CONTACT_NUMBER_INVALID: [
    'INVALID_ARGUMENT',
    "This phone number isn't valid. Start with + and the country code, as in +1 555 010 0123.",
  ],
  CONTACT_KEY_INVALID: [
    'INVALID_ARGUMENT',
    "This Pushover user key isn't valid. Copy its 30 letters and numbers from the Pushover app.",
  ],
  CONTACT_TOPIC_GIVEN: [
    'INVALID_ARGUMENT',
    'Holdfast creates the ntfy topic for you. Leave the address empty.',
  ],
  CONTACT_DELAY_INVALID: ['INVALID_ARGUMENT', "This delay isn't valid. Choose up to 1 hour."],
  CONTACT_NOT_FOUND: ['NOT_FOUND', "You don't have this contact method. It may have been removed."],
  CONTACT_UNVERIFIED: [
    'FAILED_PRECONDITION',
    "This contact method isn't verified yet. Enter the code that was sent to it.",
  ],
  CONTACT_ADDRESS_REFUSED: [
    'FAILED_PRECONDITION',
    "The provider can't reach this number or key. Check it for typos. If you replied STOP to an earlier text, reply START.",
  ],
  // UNAVAILABLE would make clients ask another server at once.
  CONTACT_NOT_SENT: [
    'FAILED_PRECONDITION',
    "The provider didn't send the code. Try again in a few minutes, and tell an admin if it keeps failing.",
  ],
  CONTACT_CODE_WRONG: [
    'INVALID_ARGUMENT',
    'This code is incorrect or has expired. Enter the latest code you received, or request a new one.',
  ],
  CONTACT_METHODS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'You can have up to 6 contact methods. Remove one first.',
  ],
  CONTACT_CODES_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many verification codes were requested. Use the latest one, or try again tomorrow.',
  ],
  PAGING_LIMIT_INVALID: [
    'INVALID_ARGUMENT',
    "This limit isn't valid. Use at least 1, and up to 100 per person in 15 minutes, 500 per person in a day, or 100,000 for the workspace.",
  ],
  PAGING_PROVIDER_IN_FILE: [
    'FAILED_PRECONDITION',
    "This provider is set in the server's configuration file. Change it there.",
  ],
  PAGING_PROVIDER_INVALID: [
    'INVALID_ARGUMENT',
    'Choose ntfy, Pushover or Twilio. For Twilio, turn on SMS, calls or both.',
  ],
  PAGING_URL_INVALID: [
    'INVALID_ARGUMENT',
    "This URL isn't valid. Start with https:// or http://, and leave out any password or query.",
  ],
  PAGING_HTTPS_NEEDED: [
    'INVALID_ARGUMENT',
    'A token or password is only sent to another machine over HTTPS. Use an https:// URL.',
  ],
  PAGING_SECRET_NEEDED: [
    'INVALID_ARGUMENT',
    "Enter the token or password. A saved one isn't used for a different URL or account.",
  ],
  PAGING_LOGIN_INVALID: [
    'INVALID_ARGUMENT',
    'The token, username or password is too long or has an invalid character. Copy it again.',
  ],
  PAGING_SID_INVALID: [
    'INVALID_ARGUMENT',
    "This account SID isn't valid. It starts with AC and has 34 characters.",
  ],
});
