import { defineReasons } from '../../chat/errors/chat-error.js';

export const adminReasons = defineReasons({
  USERNAME_TAKEN: ['ALREADY_EXISTS', 'This username is taken: choose another one.'],
  DATE_DIFFERS: [
    'FAILED_PRECONDITION',
    "The server's clock shows another date: check the date, or set that clock.",
  ],
  GROUP_HAS_OWNER: ['FAILED_PRECONDITION', 'This group has an owner: ask them to change roles.'],
  OWNER_INELIGIBLE: [
    'FAILED_PRECONDITION',
    'Only an active member of the service can become the owner: choose somebody else.',
  ],
  SERVICE_ROLE_MISSING: ['INVALID_ARGUMENT', 'Give a role: owner, administrator, member or guest.'],
  ACCOUNT_NOT_DELETED: [
    'FAILED_PRECONDITION',
    'This username belongs to an existing account: only the username of a deleted account can be released.',
  ],
  REGISTRATION_INVITED: [
    'PERMISSION_DENIED',
    'You need an invitation to create an account here: ask an administrator of the service for a link.',
  ],
  REGISTRATION_CLOSED: [
    'PERMISSION_DENIED',
    'Only administrators can create accounts here: ask one of them.',
  ],
  SERVICE_INVITATION_ENDED: [
    'NOT_FOUND',
    'This invitation does not work: it has expired, was used up, or never existed. Ask an administrator for a new one.',
  ],
  SERVICE_INVITATIONS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'The service can have at most 1,000 valid invitations: revoke one first.',
  ],
  SERVICE_NAME_INVALID: [
    'INVALID_ARGUMENT',
    'The name of a service is one line of at most 100 characters: choose another one.',
  ],
  RESET_ENDED: [
    'NOT_FOUND',
    'This link does not work: it was used or replaced, or it has expired. Ask an administrator for a new one.',
  ],
  HOLD_NOT_ENDED: [
    'FAILED_PRECONDITION',
    'This account, or a group that it was in, is under a legal hold: end the hold first, or disable the account.',
  ],
  LOG_LEVEL_INVALID: [
    'INVALID_ARGUMENT',
    'Give a log level: trace, debug, info, warn, error, fatal or silent.',
  ],
});
