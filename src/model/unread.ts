import type { Conversation } from './types.js';

/** Whether a conversation has unread messages, unread replies in followed threads, or a mark as unread. */
export function hasAnythingUnread({ unreadCount, markedUnread, group }: Conversation): boolean {
  return unreadCount > 0 || markedUnread === true || (group?.threadCounts?.news.threadCount ?? 0) > 0;
}
