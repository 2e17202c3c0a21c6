/** Reasons for refusals that concern urgent messages. See `reasons` in chat-error.ts. */
export const urgentReasons = {
  URGENT_DENIED: [
    'PERMISSION_DENIED',
    'You may not send urgent messages in this group: send an ordinary one.',
  ],
  URGENT_NO_RECIPIENTS: [
    'FAILED_PRECONDITION',
    'This addresses nobody: name other people who are in the conversation.',
  ],
  URGENT_RECIPIENTS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'This urgent message addresses too many people: name fewer people or teams.',
  ],
  URGENT_RATE_EXCEEDED: [
    'FAILED_PRECONDITION',
    'You have sent too many urgent messages in the last hour: send an ordinary one.',
  ],
  URGENT_OPEN_TOO_MANY: [
    'FAILED_PRECONDITION',
    'Too many urgent messages are open here: acknowledge or cancel some first.',
  ],
  NOT_URGENT: ['FAILED_PRECONDITION', 'This message is not urgent: check its number.'],
  URGENT_NOT_ADDRESSED: [
    'PERMISSION_DENIED',
    'This urgent message is not for you: leave it to its recipients.',
  ],
  URGENT_NOT_YOURS: [
    'PERMISSION_DENIED',
    'Only the sender or a moderator can cancel an urgent message: ask one of them.',
  ],
} as const;
