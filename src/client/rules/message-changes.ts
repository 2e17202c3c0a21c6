import type { Content } from '../../model/content/content.js';
import type { ChatEvent, Message, Reaction } from '../types.js';
import {
  optionIdOf,
  plainReactions,
  pollAfterMarks,
  pollAfterVote,
  pollIn,
  votesAsReactions,
} from './poll-changes.js';

// Applies events and the user's own actions to a shown message.

type Marked = Extract<ChatEvent, { type: 'messageMarked' }>;

/** The message after a change of its reactions or pin. `me`: the user's account id. */
export function withMarks(message: Message, event: Marked, me: string): Message {
  const { pinned, reactions, reacted } = event;
  const own = new Set(message.reactions?.flatMap((one) => (one.own ? [one.emoji] : [])));
  for (const { emoji, accountId, removed } of reacted) {
    if (accountId !== me) continue;
    if (removed) own.delete(emoji);
    else own.add(emoji);
  }
  const marked = withReactions(
    withPin(message, pinned),
    reactions.map((reaction) => ({ ...reaction, own: own.has(reaction.emoji) })),
  );
  const poll = pollIn(message);
  return poll ? withContent(marked, pollAfterMarks(poll, event, me)) : marked;
}

/** The message after the user has voted, or has taken a vote back. */
export function withOwnVote(message: Message, optionId: number, remove: boolean): Message {
  const poll = pollIn(message);
  return poll ? withContent(message, pollAfterVote(poll, optionId, remove)) : message;
}

/** Replaces the content, and the reactions that repeat a poll's votes. */
export function withContent(message: Message, content: Content | undefined): Message {
  if (!content && !message.content) return message;
  const { content: _, ...rest } = message;
  const changed = { ...rest, ...(content && { content }), reactions: plainReactions(message) };
  const votes = content?.type === 'poll' ? votesAsReactions(content) : [];
  return withReactions(changed, [...votes, ...plainReactions(changed)]);
}

/** The message after the user has added or removed a reaction. */
export function withOwnReaction(message: Message, emoji: string, remove: boolean): Message {
  const optionId = optionIdOf(pollIn(message), { emoji });
  if (optionId !== undefined) return withOwnVote(message, optionId, remove);
  const { reactions = [] } = message;
  const known = reactions.find((one) => one.emoji === emoji);
  if ((known?.own ?? false) !== remove) return message;
  if (!known) return withReactions(message, [...reactions, { emoji, count: 1, own: true }]);
  const changed = { emoji, count: known.count + (remove ? -1 : 1), own: !remove };
  return withReactions(
    message,
    reactions.map((one) => (one === known ? changed : one)),
  );
}

export function withPin(message: Message, isPinned: boolean): Message {
  const { pinned: _, ...rest } = message;
  return isPinned ? { ...rest, pinned: true } : rest;
}

/** The message after it was deleted for everyone. */
export function asDeleted(message: Message): Message {
  const { conversationId, seq, senderId, sender, senderDeleted, createTime, clientMessageId } = message;
  return {
    conversationId,
    seq,
    senderId,
    sender,
    senderDeleted,
    text: '',
    createTime,
    clientMessageId,
    deleted: true,
    ...(message.threadSeq !== undefined && { threadSeq: message.threadSeq }),
  };
}

/** Removes the sender's name if it is this account, which was deleted. */
export function withoutSender(message: Message, accountId: string): Message {
  return message.senderId === accountId ? { ...message, sender: '', senderDeleted: true } : message;
}

function withReactions(message: Message, reactions: readonly Reaction[]): Message {
  const { reactions: _, ...rest } = message;
  const left = reactions.filter(({ count }) => count > 0);
  return left.length > 0 ? { ...rest, reactions: left } : rest;
}
