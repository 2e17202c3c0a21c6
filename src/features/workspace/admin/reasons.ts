import { defineReasons } from '../../../chat/errors/chat-error.js';

export const adminReasons = defineReasons({
  USERNAME_TAKEN: ['ALREADY_EXISTS', 'This username is already taken. Choose another one.'],
  DATE_DIFFERS: [
    'FAILED_PRECONDITION',
    "This date doesn't match the server's clock. Check the date, or correct the clock.",
  ],
  GROUP_HAS_OWNER: [
    'FAILED_PRECONDITION',
    'This channel already has an owner. Ask that person to add another owner.',
  ],
  OWNER_INELIGIBLE: [
    'FAILED_PRECONDITION',
    'Only an active workspace member can become the owner. Choose someone else.',
  ],
  SERVICE_ROLE_MISSING: ['INVALID_ARGUMENT', 'Specify a role: owner, administrator, member or guest.'],
  ACCOUNT_NOT_DELETED: [
    'FAILED_PRECONDITION',
    'This username is still in use. You can only release the username of a deleted account.',
  ],
  REGISTRATION_INVITED: [
    'PERMISSION_DENIED',
    'You need an invitation to join this workspace. Ask an admin for an invitation link.',
  ],
  REGISTRATION_CLOSED: [
    'PERMISSION_DENIED',
    'Only admins can create accounts in this workspace. Ask an admin to create one for you.',
  ],
  SERVICE_INVITATION_ENDED: [
    'NOT_FOUND',
    "This invitation has expired, has been used up, or doesn't exist. Ask an admin for a new one.",
  ],
  SERVICE_INVITATIONS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A workspace can have up to 1,000 active invitations. Revoke one first.',
  ],
  SERVICE_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "This workspace name isn't valid. Use up to 100 characters, without line breaks.",
  ],
  RESET_ENDED: [
    'NOT_FOUND',
    'This link has expired, was already used, or was replaced by a newer one. Request a new link, or ask an admin for one.',
  ],
  HOLD_NOT_ENDED: [
    'FAILED_PRECONDITION',
    "This account can't be deleted because it, or a channel it was in, is under a legal hold. Release the hold first, or disable the account instead.",
  ],
  LOG_LEVEL_INVALID: [
    'INVALID_ARGUMENT',
    'Specify a log level: trace, debug, info, warn, error, fatal or silent.',
  ],
});
