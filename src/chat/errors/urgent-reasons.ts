/** Reasons for refusals that concern urgent messages. See `reasons` in chat-error.ts. */
export const urgentReasons = {
  URGENT_DENIED: [
    'PERMISSION_DENIED',
    "You don't have permission to send urgent messages in this channel. Send a regular message instead.",
  ],
  URGENT_NO_RECIPIENTS: [
    'FAILED_PRECONDITION',
    'This urgent message has no recipients. Choose at least one other person in this conversation.',
  ],
  URGENT_RECIPIENTS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'This urgent message has too many recipients. Choose fewer people or teams.',
  ],
  URGENT_RATE_EXCEEDED: [
    'FAILED_PRECONDITION',
    "You've sent too many urgent messages in the last hour. Send a regular message instead.",
  ],
  URGENT_OPEN_TOO_MANY: [
    'FAILED_PRECONDITION',
    'This conversation has too many open urgent messages. Acknowledge or cancel some first.',
  ],
  NOT_URGENT: ['FAILED_PRECONDITION', "This message isn't urgent. Check the message number."],
  URGENT_NOT_ADDRESSED: [
    'PERMISSION_DENIED',
    "You're not a recipient of this urgent message. Only its recipients can respond to it.",
  ],
  URGENT_NOT_YOURS: ['PERMISSION_DENIED', 'Only the sender or a moderator can cancel an urgent message.'],
  URGENT_ENDED: ['FAILED_PRECONDITION', 'This urgent message has already been resolved or stopped.'],
  URGENT_REOPENED: [
    'FAILED_PRECONDITION',
    'This page was sent again since you saw it. Check it, and then acknowledge it again.',
  ],
  URGENT_TOO_OLD: [
    'FAILED_PRECONDITION',
    'This message is too old to page again. Send a new urgent message instead.',
  ],
  URGENT_NEEDS_EVERYONE: [
    'FAILED_PRECONDITION',
    "Everyone must acknowledge this message, so it can't be snoozed, handed over or reopened.",
  ],
  URGENT_NO_STEP_LEFT: [
    'FAILED_PRECONDITION',
    'There is no escalation step left, and no other owner to page. Hand the page over to someone instead.',
  ],
  URGENT_HAND_OVER_NOBODY: [
    'FAILED_PRECONDITION',
    'There is no one to hand this page over to. Choose a person, team or schedule in this channel, other than yourself and the sender.',
  ],
  URGENT_SNOOZE_INVALID: ['INVALID_ARGUMENT', 'Choose a snooze time between 1 minute and 7 days.'],
  URGENT_ACTIONS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'This page has been snoozed, escalated or handed over too many times. Resolve it, or send a new urgent message.',
  ],
  URGENT_REQUEST_ID_INVALID: [
    'INVALID_ARGUMENT',
    'The request needs an ID of 1 to 64 visible ASCII characters.',
  ],
} as const;
