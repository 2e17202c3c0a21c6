/** Reasons for refusals that concern the whole service. See `reasons` in chat-error.ts. */
export const serviceReasons = {
  ADMINISTRATORS_ONLY: ['PERMISSION_DENIED', 'Only workspace admins can do this. Ask an admin for help.'],
  SERVICE_OWNERS_ONLY: ['PERMISSION_DENIED', 'Only workspace owners can do this. Ask an owner for help.'],
  LAST_SERVICE_OWNER: [
    'FAILED_PRECONDITION',
    'The workspace needs at least one owner. Make someone else an owner first.',
  ],
  STAFF_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A workspace can have up to 100 owners and admins. Change one of them to a member first.',
  ],
  ACCOUNT_DISABLED: ['PERMISSION_DENIED', 'This account is disabled. Ask an admin to enable it.'],
  SETTING_INVALID: [
    'INVALID_ARGUMENT',
    'This value is out of range. Invitations can be valid for 1 to 30 days. The audit log can be kept for 1 to 3,650 days.',
  ],
  SELECTED_GROUPS_TOO_MANY: ['INVALID_ARGUMENT', 'You can select up to 20 channels. Remove some first.'],
  SILENCED: [
    'PERMISSION_DENIED',
    "An admin has silenced your account, so you can't send anything. Contact a workspace admin.",
  ],
  MEMBERS_ONLY: [
    'PERMISSION_DENIED',
    'Guests can only use the channels they were invited to. Ask a member to invite you.',
  ],
  PASSWORD_COMMON: ['INVALID_ARGUMENT', "This password is too common. Choose one that's harder to guess."],
  ACCOUNT_HELD: [
    'FAILED_PRECONDITION',
    "This account can't be deleted right now because the workspace must retain its data. Contact an admin.",
  ],
} as const;
