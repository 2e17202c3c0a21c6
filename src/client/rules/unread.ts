import type { Conversation } from '../types.js';

export { hasAnythingUnread } from '../../model/unread.js';

/** With `readSeq` before the first message that is marked as unread, where reading continues. */
export function withCursorAtMark(conversation: Conversation): Conversation {
  const { unreadFromSeq } = conversation;
  return unreadFromSeq ? { ...conversation, readSeq: unreadFromSeq - 1 } : conversation;
}
