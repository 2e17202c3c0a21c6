import { defineReasons } from '../../../chat/errors/chat-error.js';

export const signOnReasons = defineReasons({
  SIGN_IN_PROVIDER_UNKNOWN: [
    'NOT_FOUND',
    "This workspace doesn't offer this sign-in method. Choose another one. API clients can list the available methods with ListSignInWays.",
  ],
  // UNAVAILABLE would make clients ask another server at once.
  SIGN_IN_PROVIDER_DOWN: [
    'FAILED_PRECONDITION',
    "Your organization's sign-in provider isn't responding. Try again in a few minutes.",
  ],
  SIGN_IN_DENIED: ['PERMISSION_DENIED', "The sign-in was canceled, or your organization doesn't allow it."],
  SIGN_IN_FAILED: [
    'PERMISSION_DENIED',
    'The sign-in provider sent an invalid response. Try again, and contact an admin if it keeps happening.',
  ],
  SIGN_IN_ENDED: [
    'FAILED_PRECONDITION',
    'This sign-in attempt has expired or was already used. Start again.',
  ],
  SIGN_IN_CODE_WRONG: [
    'NOT_FOUND',
    'This code is incorrect or has expired. Check the code, or request a new one.',
  ],
  NOT_ADMITTED: [
    'PERMISSION_DENIED',
    "Your organization account doesn't have access to this workspace. Contact an admin.",
  ],
  PERSON_UNKNOWN: [
    'PERMISSION_DENIED',
    "You don't have an account in this workspace yet. Ask an admin to create one for you.",
  ],
  // UNAVAILABLE would make clients ask another server at once.
  DIRECTORY_DOWN: [
    'FAILED_PRECONDITION',
    "Your password can't be checked because your organization's directory isn't responding. Try again in a few minutes.",
  ],
  DIRECTORY_OFF: ['FAILED_PRECONDITION', "This workspace isn't connected to a user directory (LDAP)."],
  DIRECTORY_NAME_TAKEN: [
    'ALREADY_EXISTS',
    "An account with your username already exists. If it's yours, sign in with your Holdfast password, then connect the account to your organization. Otherwise, contact an admin.",
  ],
  LINK_TAKEN: [
    'ALREADY_EXISTS',
    'This sign-in method is already connected to another account. Remove it from that account first.',
  ],
  LINK_REQUIRED: [
    'FAILED_PRECONDITION',
    "You can't remove this sign-in method because your organization uses it to control your access.",
  ],
  BREAK_GLASS_REFUSED: [
    'PERMISSION_DENIED',
    "Emergency access isn't available for this account right now. Contact a workspace owner.",
  ],
  BREAK_GLASS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'Up to 100 people can have emergency access. Remove someone first.',
  ],
  PROVIDER_EXCLUSIVE: [
    'PERMISSION_DENIED',
    "This account must use single sign-on. Sign in through your organization's provider.",
  ],
});
