// A vote is stored like a reaction, with its option's key in place of the emoji. Clients see it twice: in the poll, and
// as a reaction with the emoji of the option's current position (docs/development/design/conversations.md#polls).
import type { Content, PollTally } from '../../model/content/content.js';
import { voteEmoji } from '../../model/content/fallback.js';
import type { Message, Reaction } from '../context/types.js';
import type { StoredContent } from '../tables/stored-content.js';

/** The first ten keys are the emoji under which version 0.3 stores votes. The others are the ids themselves. */
export function voteKey(optionId: number): string {
  return voteEmoji[optionId - 1] ?? String(optionId);
}

export function isVoteKey(key: string): boolean {
  return voteEmoji.includes(key) || /^[1-9]\d+$/.test(key);
}

/** In the order in which the options are shown. Empty unless the content is a poll. */
export function optionIdsOf(content: StoredContent | Content | undefined): readonly number[] {
  return content?.type === 'poll' ? content.options.map(({ id }) => id) : [];
}

/** The key of the rows behind an emoji that clients see. */
export function keyOfEmoji(emoji: string, optionIds: readonly number[] = []): string {
  const id = optionIds[voteEmoji.indexOf(emoji)];
  return id === undefined ? emoji : voteKey(id);
}

/** The emoji that clients see for a key. Undefined if the poll has no such option any more. */
export function emojiOfKey(key: string, optionIds: readonly number[] = []): string | undefined {
  if (optionIds.length === 0 || !isVoteKey(key)) return key;
  return voteEmoji[optionIds.findIndex((id) => voteKey(id) === key)];
}

export function talliesOf(
  optionIds: readonly number[],
  reactions: readonly Omit<Reaction, 'own'>[],
): readonly PollTally[] {
  return optionIds.map((optionId, at) => ({
    optionId,
    votes: reactions.find(({ emoji }) => emoji === voteEmoji[at])?.count ?? 0,
  }));
}

/** Replaces the reactions of a message, and with them the votes of its poll. */
export function withReactions(original: Message, reactions: readonly Reaction[]): Message {
  const { reactions: before, ...rest } = original;
  if (!before && reactions.length === 0) return original;
  const message = reactions.length > 0 ? { ...rest, reactions } : rest;
  const { content } = message;
  if (content?.type !== 'poll') return message;
  const options = content.options.map((option, at) => {
    const { count = 0, own = false } = reactions.find(({ emoji }) => emoji === voteEmoji[at]) ?? {};
    return { ...option, votes: count, own };
  });
  return { ...message, content: { ...content, options } };
}
