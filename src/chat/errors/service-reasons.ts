/** Reasons for refusals that concern the whole service. See `reasons` in chat-error.ts. */
export const serviceReasons = {
  ADMINISTRATORS_ONLY: [
    'PERMISSION_DENIED',
    'Only administrators of the service can do this: ask one of them.',
  ],
  SERVICE_OWNERS_ONLY: [
    'PERMISSION_DENIED',
    'Only owners of the service can do this to an owner or an administrator: ask one of them.',
  ],
  LAST_SERVICE_OWNER: [
    'FAILED_PRECONDITION',
    'The service needs an owner: make another person an owner first.',
  ],
  STAFF_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A service has at most 100 owners and administrators: make one of them a member first.',
  ],
  SERVICE_ROLE_MISSING: ['INVALID_ARGUMENT', 'Give a role: owner, administrator, member or guest.'],
  ACCOUNT_DISABLED: ['PERMISSION_DENIED', 'This account is disabled: ask an administrator to enable it.'],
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
  SETTING_INVALID: [
    'INVALID_ARGUMENT',
    'Invitations can be valid for 1 to 30 days, and the audit log can be kept for 1 to 3,650 days: give a number in this range.',
  ],
  SERVICE_NAME_INVALID: [
    'INVALID_ARGUMENT',
    'The name of a service is one line of at most 100 characters: choose another one.',
  ],
  SELECTED_GROUPS_TOO_MANY: ['INVALID_ARGUMENT', 'At most 20 groups can be selected: remove some.'],
  RESET_ENDED: [
    'NOT_FOUND',
    'This link does not work: it was used or replaced, or it has expired. Ask an administrator for a new one.',
  ],
  SILENCED: [
    'PERMISSION_DENIED',
    'An administrator has silenced this account, so it cannot send anything: ask an administrator of the service.',
  ],
  MEMBERS_ONLY: [
    'PERMISSION_DENIED',
    'Guests can only use groups to which they were invited: ask a member for an invitation.',
  ],
  PASSWORD_COMMON: ['INVALID_ARGUMENT', 'This password is one of the most common ones: choose another one.'],
  ACCOUNT_HELD: [
    'FAILED_PRECONDITION',
    'This account cannot be deleted now, because the service has to keep its data: ask an administrator.',
  ],
  HOLD_NOT_ENDED: [
    'FAILED_PRECONDITION',
    'This account, or a group that it was in, is under a legal hold: end the hold first, or disable the account.',
  ],
  DRILL_NOT_FOUND: ['NOT_FOUND', 'There is no such drill, or it has ended.'],
  DRILL_INVALID: [
    'INVALID_ARGUMENT',
    'Give a valid id, at most 100 names, a time within the next year, and at most 365 days between drills.',
  ],
  HOLDS_TOO_MANY: ['FAILED_PRECONDITION', 'There can be at most 100 legal holds: end one of them first.'],
  LOG_LEVEL_INVALID: [
    'INVALID_ARGUMENT',
    'Give a log level: trace, debug, info, warn, error, fatal or silent.',
  ],
} as const;
