// What a conversation's row says about unread messages.
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import {
  chosenNotifications,
  notificationLevel,
} from '../../../../src/client/notifications/notification-level.js';
import type { Conversation, Time } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { isGroupChat } from './group-chat.js';

/** Also if it is muted. */
export function hasUnread({ unreadCount, markedUnread, added, threadNews }: ListedConversation): boolean {
  return (
    unreadCount > 0 || markedUnread === true || added !== undefined || (threadNews?.threadCount ?? 0) > 0
  );
}

/** The number on its badge. A reply to a direct message must be as hard to miss as the message, so its thread counts. */
export function badgeCount(conversation: ListedConversation): number {
  const { id, unreadCount, group, threadNews } = conversation;
  const threads =
    group && !isGroupChat(conversation) && !isEncryptedDirect(id) ? 0 : (threadNews?.threadCount ?? 0);
  return unreadCount + threads;
}

/** Unread mentions, including those in threads. */
export function mentionsIn({ group, threadNews }: ListedConversation): number {
  return (group?.mentionCount ?? 0) + (threadNews?.mentionCount ?? 0);
}

/** A large channel notifies only of mentions by default, which does not count as muted. */
export function isMuted(conversation: Conversation, now: Time): boolean {
  return (
    notificationLevel(conversation, now) !== 'all' && chosenNotifications(conversation, now) !== undefined
  );
}

/** Whether its name is bold. */
export function standsOut(conversation: ListedConversation, now: Time): boolean {
  if (!hasUnread(conversation)) return false;
  if (!isMuted(conversation, now) || conversation.markedUnread) return true;
  const personal = mentionsIn(conversation) + (conversation.threadNews?.threadCount ?? 0);
  return personal > 0 && notificationLevel(conversation, now) !== 'none';
}
