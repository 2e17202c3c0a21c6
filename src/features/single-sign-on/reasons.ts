import { defineReasons } from '../../chat/errors/chat-error.js';

export const signOnReasons = defineReasons({
  SIGN_IN_PROVIDER_UNKNOWN: [
    'NOT_FOUND',
    'This service has no such way to sign in: use one that ListSignInWays returns.',
  ],
  // UNAVAILABLE would make clients ask another server at once.
  SIGN_IN_PROVIDER_DOWN: [
    'FAILED_PRECONDITION',
    'The sign-in service of your organisation does not answer: try again in some minutes.',
  ],
  SIGN_IN_DENIED: [
    'PERMISSION_DENIED',
    'The sign-in was cancelled, or your organisation does not permit it.',
  ],
  SIGN_IN_FAILED: [
    'PERMISSION_DENIED',
    'The answer of the sign-in service is not valid: try again. If that does not help, tell your administrator.',
  ],
  SIGN_IN_ENDED: ['FAILED_PRECONDITION', 'This sign-in was used already, or took too long: begin again.'],
  SIGN_IN_CODE_WRONG: ['NOT_FOUND', 'This code is wrong or no longer valid: check it, or ask for a new one.'],
  NOT_ADMITTED: [
    'PERMISSION_DENIED',
    'Your account at your organisation has no access to this service: ask its administrator.',
  ],
  PERSON_UNKNOWN: [
    'PERMISSION_DENIED',
    'You have no account here yet, and new ones are not created by signing in: ask an administrator.',
  ],
  // UNAVAILABLE would make clients ask another server at once.
  DIRECTORY_DOWN: [
    'FAILED_PRECONDITION',
    "Your organisation's directory does not answer, so its passwords cannot be checked: try again in some minutes.",
  ],
  DIRECTORY_OFF: ['FAILED_PRECONDITION', 'This service uses no directory of an organisation.'],
  DIRECTORY_NAME_TAKEN: [
    'ALREADY_EXISTS',
    "Somebody has your name here already. If it is you, log in with that account's own password and connect it to your organisation; else ask an administrator.",
  ],
  LINK_TAKEN: [
    'ALREADY_EXISTS',
    'This sign-in already belongs to another account here: remove it there first.',
  ],
  LINK_REQUIRED: [
    'FAILED_PRECONDITION',
    'Your organisation decides through this sign-in whether you may be here: keep it.',
  ],
  BREAK_GLASS_REFUSED: [
    'PERMISSION_DENIED',
    'This account has no emergency access now: ask an owner of the service.',
  ],
  BREAK_GLASS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'At most 100 people can have emergency access: remove somebody first.',
  ],
  PROVIDER_EXCLUSIVE: [
    'PERMISSION_DENIED',
    "This account signs in only through its organisation's provider: use that one.",
  ],
});
