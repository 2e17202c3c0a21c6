import { hasAnythingUnread } from '../../model/unread.js';
import type { Caller, Conversation } from '../context/types.js';
import { isRefusal } from '../errors/chat-error.js';
import { conversationPages, type ConversationLister } from './conversation-pages.js';
import type { MarkReadRequest } from './conversations.js';

/** Number of cursors that are written at the same time. */
const batchSize = 16;

/** Lists before it writes, so that messages and marks that come meanwhile stay unread. */
export async function markAllRead(
  conversations: ConversationLister & { markRead(caller: Caller, request: MarkReadRequest): Promise<number> },
  caller: Caller,
): Promise<number> {
  const unread: Conversation[] = [];
  for await (const page of conversationPages(conversations, caller))
    unread.push(...page.filter((one) => hasAnythingUnread(one) || isUnopened(one)));
  const read = async ({ id, headSeq, markVersion = 0 }: Conversation): Promise<void> => {
    try {
      await conversations.markRead(caller, { conversationId: id, seq: headSeq, markVersion });
    } catch (error) {
      // The caller may have left the group meanwhile.
      if (!isRefusal(error, 'CONVERSATION_NOT_FOUND')) throw error;
    }
  };
  for (let at = 0; at < unread.length; at += batchSize)
    await Promise.all(unread.slice(at, at + batchSize).map(read));
  return unread.filter(hasAnythingUnread).length;
}

/** Events are not counted, but clients give a badge to the one that has added the user to a group. */
function isUnopened({ lastMessage, readSeq, headSeq }: Conversation): boolean {
  return lastMessage?.event !== undefined && readSeq < headSeq;
}
