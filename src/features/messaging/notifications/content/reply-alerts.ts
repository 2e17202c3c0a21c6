import type { Conversation, NotificationLevel, Time } from '../../../../chat/context/types.js';
import { countedUnread, notificationLevel } from '../../../../model/notification-level.js';
import { threadCountsOf } from '../../../../model/threads.js';

/** A message as the rules of notifications see it, for one member. */
export type Heard = {
  readonly seq: number;
  /** Undefined if the message is no answer. */
  readonly thread: { readonly following: boolean; readonly readSeq: number } | undefined;
  readonly alsoToGroup: boolean;
  /** It mentions the member, or everybody. */
  readonly isCalled: boolean;
  /** It is in a group, and contains one of the member's keywords. */
  readonly hasKeyword?: boolean;
};

/**
 * Whether a message is unread and worth a notification. Answers are for the followers of their thread, unless these
 * have muted the group. One that is also in the conversation stops notifying once it is read in either place.
 */
export function shouldNotify(
  { seq, thread, alsoToGroup, isCalled, hasKeyword = false }: Heard,
  { level, readSeq }: { readonly level: NotificationLevel; readonly readSeq: number },
): boolean {
  if (level === 'none') return false;
  const isWanted = level === 'all' || isCalled || hasKeyword;
  if (!thread) return isWanted && seq > readSeq;
  if (seq <= thread.readSeq) return false;
  // Only followers have unread replies, so the group's cursor ends a hit for the others.
  if (hasKeyword && !thread.following) return seq > readSeq;
  return alsoToGroup ? seq > readSeq && (isWanted || thread.following) : thread.following;
}

/** Like `countedUnread`, as clients with threads count: each followed thread with news is one. */
export function countedWithThreads(conversation: Conversation, now: Time): number {
  const counts = threadCountsOf(conversation);
  if (!counts) return countedUnread(conversation, now);
  const level = notificationLevel(conversation, now);
  if (level === 'none') return 0;
  return (level === 'all' ? counts.unreadCount : counts.mentionCount) + counts.news.threadCount;
}
