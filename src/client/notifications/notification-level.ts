import { notificationLevel } from '../../model/notification-level.js';
import type { ListedConversation } from '../conversations/conversation-list.js';
import type { Time } from '../types.js';

export { chosenNotifications, normalLevel, notificationLevel } from '../../model/notification-level.js';

/**
 * What a conversation adds to titles and badges, according to its notification level. Each followed thread with news
 * counts as one. Servers have the same rule, but this reads the counts that the list keeps up to date.
 */
export function countedUnread(
  conversation: Pick<ListedConversation, 'group' | 'notifications' | 'unreadCount' | 'threadNews'>,
  now: Time,
): number {
  const { unreadCount, group, threadNews } = conversation;
  const level = notificationLevel(conversation, now);
  if (level === 'none') return 0;
  return (level === 'all' ? unreadCount : (group?.mentionCount ?? 0)) + (threadNews?.threadCount ?? 0);
}
