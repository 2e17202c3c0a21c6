import { maxLatestReplies } from '../../model/limits.js';
import type { ChatEvent, ListedThread, Message } from '../types.js';

/** The latest replies of a thread after an event. Undefined if the event does not concern them. */
export function repliesAfter(
  { thread, latestReplies = [] }: ListedThread,
  event: ChatEvent,
): readonly Message[] | undefined {
  if (event.type === 'messageDeleted' && event.conversationId === thread.conversationId)
    return latestReplies.filter(({ seq }) => !event.seqs.includes(seq));
  if (event.type !== 'message' && event.type !== 'messageChanged') return undefined;
  const { message } = event;
  if (message.conversationId !== thread.conversationId) return undefined;
  const others = latestReplies.filter(({ seq }) => seq !== message.seq);
  const isReply = message.threadSeq === thread.seq && !message.deleted;
  const isListed = others.length < latestReplies.length;
  if (!isListed && !(isReply && event.type === 'message')) return undefined;
  if (!isReply) return others;
  return [...others, message].sort((a, b) => a.seq - b.seq).slice(-maxLatestReplies);
}
