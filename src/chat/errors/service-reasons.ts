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
  ACCOUNT_DISABLED: ['PERMISSION_DENIED', 'This account is disabled: ask an administrator to enable it.'],
  SETTING_INVALID: [
    'INVALID_ARGUMENT',
    'Invitations can be valid for 1 to 30 days, and the audit log can be kept for 1 to 3,650 days: give a number in this range.',
  ],
  SELECTED_GROUPS_TOO_MANY: ['INVALID_ARGUMENT', 'At most 20 groups can be selected: remove some.'],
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
} as const;
