/** Reasons for refusals that concern groups. See `reasons` in chat-error.ts. */
export const groupReasons = {
  TITLE_MISSING: ['INVALID_ARGUMENT', 'Enter a title for the channel.'],
  TITLE_TOO_LONG: ['INVALID_ARGUMENT', 'This title is too long. Use 100 characters or fewer.'],
  TITLE_INVALID: [
    'INVALID_ARGUMENT',
    "A title can't contain line breaks or control characters. Remove them and try again.",
  ],
  TOPIC_TOO_LONG: ['INVALID_ARGUMENT', 'This description is too long. Use 500 characters or fewer.'],
  TOPIC_INVALID: [
    'INVALID_ARGUMENT',
    "A description can't contain control characters. Remove them and try again.",
  ],
  HANDLE_MISSING: [
    'INVALID_ARGUMENT',
    'A public channel needs a handle so that people can find it. Enter a handle.',
  ],
  HANDLE_TOO_LONG: ['INVALID_ARGUMENT', 'This handle is too long. Use 32 characters or fewer.'],
  HANDLE_INVALID: [
    'INVALID_ARGUMENT',
    "This handle isn't valid. Use only letters a to z, numbers, periods, underscores and hyphens.",
  ],
  HANDLE_TAKEN: ['ALREADY_EXISTS', 'This handle is already taken. Choose another one.'],
  CLIENT_GROUP_ID_INVALID: ['INVALID_ARGUMENT', 'client_group_id must be 1 to 64 visible ASCII characters.'],
  USERNAMES_MISSING: ['INVALID_ARGUMENT', 'Enter at least one username.'],
  USERNAMES_TOO_MANY: [
    'INVALID_ARGUMENT',
    'You can add up to 100 people at a time. Add the rest separately.',
  ],
  ROLE_MISSING: ['INVALID_ARGUMENT', 'Specify a role: owner, moderator or member.'],
  GROUP_NOT_FOUND: [
    'NOT_FOUND',
    'There is no public channel with this name. Check the spelling, or ask a member to invite you.',
  ],
  GROUP_NOT_JOINED: ['FAILED_PRECONDITION', "You're not a member of this channel. Join it first."],
  NOT_A_GROUP: ['FAILED_PRECONDITION', 'This only works in channels, not in direct messages.'],
  OWNERS_ONLY: ['PERMISSION_DENIED', 'Only channel owners can do this. Ask an owner for help.'],
  MODERATORS_ONLY: [
    'PERMISSION_DENIED',
    'Only channel moderators and owners can do this. Ask one of them for help.',
  ],
  POSTING_DENIED: ['PERMISSION_DENIED', 'Only moderators and owners can post in this channel.'],
  GROUP_ARCHIVED: ['FAILED_PRECONDITION', 'This channel is read-only. Ask an admin to reopen it.'],
  GROUP_NOT_OPEN: [
    'FAILED_PRECONDITION',
    'Only public channels can be previewed before joining. Make the channel public first.',
  ],
  MEMBER_NOT_FOUND: ['NOT_FOUND', 'No one in this channel has this username. Check the spelling.'],
  MEMBER_BANNED: [
    'PERMISSION_DENIED',
    'This person is banned from the channel. Only a moderator can add them back.',
  ],
  BANNED: ['PERMISSION_DENIED', "You're banned from this channel. Contact one of its moderators."],
  NOT_YOURSELF: ['FAILED_PRECONDITION', "You can't remove yourself. Leave the channel instead."],
  LAST_OWNER: [
    'FAILED_PRECONDITION',
    'A channel needs at least one owner. Make another member an owner first.',
  ],
  SYSTEM_CHANNEL_MANAGED: [
    'FAILED_PRECONDITION',
    "Holdfast manages this channel. It's always private, its members are the workspace's owners and admins, and it can't be archived or deleted.",
  ],
  LAST_MEMBER: [
    'FAILED_PRECONDITION',
    "You can't leave because you're the last member. Delete the channel instead.",
  ],
  ROLES_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A channel can have up to 100 owners and moderators. Change one of them to a member first.',
  ],
  GROUP_FULL: ['FAILED_PRECONDITION', 'This channel is full. A channel can have up to 50,000 members.'],
  GROUPS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A person can be in up to 2,000 channels. Leave one before joining another.',
  ],
  ADDITIONS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    "You've added too many people to channels recently. Wait before adding more.",
  ],
  INVITATION_ENDED: [
    'NOT_FOUND',
    "This invitation has expired, has been used up, or doesn't exist. Ask for a new one.",
  ],
  INVITATION_TIME_INVALID: [
    'INVALID_ARGUMENT',
    'An invitation must expire within the next 30 days. Choose a different expiration time.',
  ],
  INVITATIONS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A channel can have up to 100 active invitations. Revoke one first.',
  ],
  EVENT_NOT_DELETABLE: ['FAILED_PRECONDITION', "System messages can't be deleted for everyone."],
  REPORTS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'There are too many open reports. Try again after some have been reviewed.',
  ],
  RETENTION_INVALID: [
    'INVALID_ARGUMENT',
    "This retention period isn't valid. Enter 1 to 3,650 days, or enter 0 to use the workspace's limit.",
  ],
  RETENTION_FIXED: [
    'FAILED_PRECONDITION',
    'An admin has set how long this channel keeps messages. Ask an admin to change this setting.',
  ],
} as const;
