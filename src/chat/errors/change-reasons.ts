/** Reasons for refusing what is done to messages after they were sent; see `reasons` in chat-error.ts. */
export const changeReasons = {
  CLIENT_EDIT_ID_INVALID: [
    'INVALID_ARGUMENT',
    'Give a client_edit_id of 1 to 64 visible ASCII characters. Use a new one for each edit, and the same one to send an edit again.',
  ],
  EMOJI_INVALID: ['INVALID_ARGUMENT', 'Give exactly one emoji.'],
  FORWARD_WITH_TEXT: [
    'INVALID_ARGUMENT',
    'A forwarded message keeps its text: send your own text as a separate message.',
  ],
  REPLY_NOT_FOUND: [
    'NOT_FOUND',
    'There is no message with the number in reply_to_seq that you can see: leave reply_to_seq out.',
  ],
  FORWARD_NOT_FOUND: ['NOT_FOUND', 'The message to forward was deleted, or you cannot see it.'],
  CLIENT_EDIT_ID_REUSED: [
    'ALREADY_EXISTS',
    'This client_edit_id was already used for a different text of this message: use a new one.',
  ],
  NOT_THE_AUTHOR: ['PERMISSION_DENIED', 'Only the author of a message can edit it: reply to it instead.'],
  MESSAGE_DELETED: ['FAILED_PRECONDITION', 'This message was deleted, so it cannot be changed any more.'],
  EVENT_NOT_CHANGEABLE: [
    'FAILED_PRECONDITION',
    'This message only reports an event in the group: choose one that a person has written.',
  ],
  EDIT_TOO_LATE: [
    'FAILED_PRECONDITION',
    'A message can only be edited for 24 hours: send a new one, or delete this one.',
  ],
  EDIT_CONFLICT: [
    'FAILED_PRECONDITION',
    'This message was edited on another device meanwhile: compare both texts, and edit it again.',
  ],
  EDITS_TOO_MANY: ['FAILED_PRECONDITION', 'A message can be edited at most 100 times: send a new one.'],
  REACTIONS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A message can have at most 50 different emoji: choose one that it already has.',
  ],
  CONTENT_INVALID: [
    'INVALID_ARGUMENT',
    'Send a poll or a call without files or a forward, and give a call less than 100,000 minutes.',
  ],
  POLL_INVALID: [
    'INVALID_ARGUMENT',
    'Give a poll a question and 2 to 10 options, each in one line, and use no option id twice.',
  ],
  NOT_A_POLL: ['FAILED_PRECONDITION', 'This message is not a poll: check its number.'],
  POLL_OPTION_NOT_FOUND: ['NOT_FOUND', 'The poll has no such option: choose one of its current options.'],
  POLL_CLOSED: [
    'FAILED_PRECONDITION',
    'This poll is closed, so its votes and options cannot be changed any more.',
  ],
  POLL_HAS_VOTES: [
    'FAILED_PRECONDITION',
    'People have voted, so this poll cannot become a single choice or an ordinary message: send a new one.',
  ],
  POLL_NOT_YOURS: ['PERMISSION_DENIED', 'Only its author or a moderator can close a poll: ask one of them.'],
  PINS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A conversation can have at most 100 pinned messages: unpin another one first.',
  ],
  CHANGES_NOT_KEPT: [
    'FAILED_PRECONDITION',
    'The changes since this number are no longer available: read the messages again, and call this method without a number.',
  ],
  DELETION_TOO_LARGE: [
    'FAILED_PRECONDITION',
    'These messages have too many files, edits or threads to be deleted at once: delete fewer at a time.',
  ],
} as const;
