/** Reasons for refusals that concern groups. See `reasons` in chat-error.ts. */
export const groupReasons = {
  GROUPS_NOT_READY: [
    'FAILED_PRECONDITION',
    'A server of this service still runs a version without groups: upgrade all servers first.',
  ],
  TITLE_MISSING: ['INVALID_ARGUMENT', 'Give the group a title.'],
  TITLE_TOO_LONG: ['INVALID_ARGUMENT', 'A title has at most 100 characters: choose a shorter one.'],
  TITLE_INVALID: [
    'INVALID_ARGUMENT',
    'A title is one line of text: remove line breaks and control characters.',
  ],
  TOPIC_TOO_LONG: ['INVALID_ARGUMENT', 'A description has at most 500 characters: choose a shorter one.'],
  TOPIC_INVALID: ['INVALID_ARGUMENT', 'A description is plain text: remove control characters.'],
  HANDLE_MISSING: ['INVALID_ARGUMENT', 'An open group needs a handle, so that people can find it: give one.'],
  HANDLE_TOO_LONG: ['INVALID_ARGUMENT', 'A handle has at most 32 characters: choose a shorter one.'],
  HANDLE_INVALID: [
    'INVALID_ARGUMENT',
    "A handle consists of letters a to z, digits, '.', '_' and '-': leave out everything else.",
  ],
  HANDLE_TAKEN: ['ALREADY_EXISTS', 'This handle is taken: choose another one.'],
  CLIENT_GROUP_ID_INVALID: ['INVALID_ARGUMENT', 'A client_group_id has 1 to 64 visible ASCII characters.'],
  USERNAMES_MISSING: ['INVALID_ARGUMENT', 'Give the username of at least one person.'],
  USERNAMES_TOO_MANY: ['INVALID_ARGUMENT', 'Give at most 100 usernames: add the others with further calls.'],
  ROLE_MISSING: ['INVALID_ARGUMENT', 'Give a role: owner, moderator or member.'],
  GROUP_NOT_FOUND: [
    'NOT_FOUND',
    'There is no open group with this name: check the spelling, or ask a member for an invitation.',
  ],
  GROUP_NOT_JOINED: ['FAILED_PRECONDITION', 'You are not in this group: join it first.'],
  NOT_A_GROUP: [
    'FAILED_PRECONDITION',
    'This is a conversation between two people: only groups support this.',
  ],
  OWNERS_ONLY: ['PERMISSION_DENIED', 'Only owners of the group can do this: ask one of them.'],
  MODERATORS_ONLY: [
    'PERMISSION_DENIED',
    'Only moderators and owners of the group can do this: ask one of them.',
  ],
  POSTING_DENIED: ['PERMISSION_DENIED', 'Only moderators and owners can send messages in this group.'],
  GROUP_ARCHIVED: ['FAILED_PRECONDITION', 'This group is read-only: ask an administrator to reopen it.'],
  GROUP_NOT_OPEN: [
    'FAILED_PRECONDITION',
    'Only open groups can be read before joining: open the group first.',
  ],
  MEMBER_NOT_FOUND: ['NOT_FOUND', 'The group has no member with this username: check the spelling.'],
  MEMBER_BANNED: [
    'PERMISSION_DENIED',
    'This person was banned from the group: only a moderator can add them again.',
  ],
  BANNED: ['PERMISSION_DENIED', 'You were banned from this group: ask one of its moderators.'],
  NOT_YOURSELF: ['FAILED_PRECONDITION', 'You cannot remove yourself: leave the group instead.'],
  LAST_OWNER: ['FAILED_PRECONDITION', 'The group needs an owner: make another member an owner first.'],
  LAST_MEMBER: ['FAILED_PRECONDITION', 'You are the last member: delete the group instead of leaving it.'],
  ROLES_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A group has at most 100 owners and moderators: make one of them a member first.',
  ],
  GROUP_FULL: ['FAILED_PRECONDITION', 'A group has at most 50,000 members: this one is full.'],
  GROUPS_TOO_MANY: ['FAILED_PRECONDITION', 'One person can be in at most 2,000 groups: leave one first.'],
  ADDITIONS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'This account adds too many people to groups: wait before adding more.',
  ],
  INVITATION_ENDED: [
    'NOT_FOUND',
    'This invitation does not work: it has expired, was used up, or never existed. Ask for a new one.',
  ],
  INVITATION_TIME_INVALID: [
    'INVALID_ARGUMENT',
    'An invitation has to expire within the next 30 days: give an earlier time.',
  ],
  INVITATIONS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A group can have at most 100 valid invitations: revoke one first.',
  ],
  EVENT_NOT_DELETABLE: [
    'FAILED_PRECONDITION',
    'Messages about changes in the group cannot be deleted for everyone.',
  ],
  REPORTS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many reports are open: wait until some of them have been handled.',
  ],
  RETENTION_INVALID: [
    'INVALID_ARGUMENT',
    "A group can keep its messages for 1 to 3,650 days: give such a number, or 0 for the service's limit.",
  ],
  RETENTION_FIXED: [
    'FAILED_PRECONDITION',
    'An administrator of the service has set how long this group keeps its messages: ask one to change it.',
  ],
} as const;
