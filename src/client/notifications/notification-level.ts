import { notificationLevel } from '../../model/notification-level.js';
import type { ListedConversation } from '../conversations/conversation-list.js';
import type { Time } from '../types.js';

export { chosenNotifications, normalLevel, notificationLevel } from '../../model/notification-level.js';

type Unread = Pick<ListedConversation, 'unreadCount' | 'threadNews' | 'lastMessage'>;

/**
 * What a conversation adds to titles and badges, according to its notification level. Each followed thread with news
 * counts as one. Servers have the same rule, but this reads the counts that the list keeps up to date.
 */
export function countedUnread(
  conversation: Unread & Pick<ListedConversation, 'group' | 'notifications'>,
  now: Time,
): number {
  const { group, threadNews } = conversation;
  const level = notificationLevel(conversation, now);
  if (level === 'none') return 0;
  if (level === 'all') return unreadWithThreads(conversation);
  return (group?.mentionCount ?? 0) + (threadNews?.threadCount ?? 0);
}

/** The unread messages, plus one for each followed thread with news. */
export function unreadWithThreads({ unreadCount, threadNews, lastMessage }: Unread): number {
  const threads = threadNews?.threadCount ?? 0;
  // A reply that was also sent to the conversation is in both counts. The list knows this only of the last message.
  const isInBoth = unreadCount > 0 && threads > 0 && lastMessage?.alsoToGroup === true;
  return unreadCount + threads - (isInBoth ? 1 : 0);
}
