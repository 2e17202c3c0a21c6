/** Reasons for refusals that concern threads. See `reasons` in chat-error.ts. */
export const threadReasons = {
  THREAD_NOT_FOUND: [
    'NOT_FOUND',
    "This thread doesn't exist, or you don't have access to it. Check the thread number.",
  ],
  THREAD_OF_EVENT: ['FAILED_PRECONDITION', "System messages can't have threads. Choose another message."],
  THREAD_TITLE_MISSING: ['INVALID_ARGUMENT', 'Every thread in this channel needs a title. Enter a title.'],
  THREAD_TITLE_OF_ANSWER: [
    'INVALID_ARGUMENT',
    "A reply can't have a title. Remove the title, or start a new thread.",
  ],
  MOVED_HAS_ANSWERS: [
    'FAILED_PRECONDITION',
    "This message has replies, and threads can't be nested. Move its replies first.",
  ],
  MOVED_BEFORE_THREAD: [
    'FAILED_PRECONDITION',
    'You can only move a message into a thread that started before the message was sent. Choose an older thread.',
  ],
  AUTHOR_OR_MODERATORS_ONLY: [
    'PERMISSION_DENIED',
    "Only the message's author or a channel moderator can do this. Ask one of them for help.",
  ],
  THREADS_TOO_MANY: [
    'INVALID_ARGUMENT',
    'A request can include up to 200 threads. Split them across several requests.',
  ],
} as const;
