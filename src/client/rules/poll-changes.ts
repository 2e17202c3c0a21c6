// Applies votes and edits to a shown poll. `Message.reactions` repeats the votes by position, so both change together.
import type { Content, ContentInput, Poll, PollInput } from '../../model/content/content.js';
import { voteEmoji } from '../../model/content/fallback.js';
import type { ChatEvent, Message, Reacted, Reaction } from '../types.js';

type Marked = Extract<ChatEvent, { type: 'messageMarked' }>;

export function pollIn(message: Pick<Message, 'content'> | undefined): Poll | undefined {
  return message?.content?.type === 'poll' ? message.content : undefined;
}

/** The id of the option for which a reaction votes. For a poll that is stored as a text, the servers name only the emoji. */
export function optionIdOf(
  poll: Poll | undefined,
  { emoji, optionId }: Pick<Reacted, 'emoji' | 'optionId'>,
): number | undefined {
  return optionId ?? poll?.options[voteEmoji.indexOf(emoji)]?.id;
}

/** The reactions that are no votes. */
export function plainReactions(message: Message): readonly Reaction[] {
  return (message.reactions ?? []).filter((one) => optionIdOf(pollIn(message), one) === undefined);
}

export function votesAsReactions({ options }: Poll): readonly Reaction[] {
  return options.map(({ votes: count, own }, at) => ({ emoji: voteEmoji[at] ?? '', count, own }));
}

/** `me`: the user's account id. */
export function pollAfterMarks(poll: Poll, { tallies, reactions, reacted }: Marked, me: string): Poll {
  const options = poll.options.map((option, at) => {
    const votes =
      (tallies
        ? tallies.find(({ optionId }) => optionId === option.id)?.votes
        : reactions.find(({ emoji }) => emoji === voteEmoji[at])?.count) ?? 0;
    const last = reacted.findLast((one) => one.accountId === me && optionIdOf(poll, one) === option.id);
    return { ...option, votes, own: votes > 0 && (last ? !last.removed : option.own) };
  });
  return { ...poll, options };
}

/** A vote that the servers would refuse changes nothing. */
export function pollAfterVote(poll: Poll, optionId: number, remove: boolean): Poll {
  if (poll.closed || !poll.options.some(({ id }) => id === optionId)) return poll;
  const options = poll.options.map((option) => {
    const own = option.id === optionId ? !remove : option.own && (remove || !poll.single);
    return { ...option, own, votes: option.votes + Number(own) - Number(option.own) };
  });
  return { ...poll, options };
}

/** Content as it is shown until a server has it. New options have the id 0, and take no votes. */
export function unconfirmedContent(input: PollInput, before?: Poll): Poll;
export function unconfirmedContent(input: ContentInput, before?: Poll): Content;
export function unconfirmedContent(input: ContentInput, before?: Poll): Content {
  if (input.type === 'urgent') {
    const counts = { addressedCount: 0, acknowledgedCount: 0, stepsBegun: 0, version: 0 };
    return { type: 'urgent', mode: input.mode, state: 'open', ...counts };
  }
  if (input.type !== 'poll') return input;
  const options = input.options.map(({ id, text }) => {
    const known = before?.options.find((one) =>
      id ? one.id === id : one.text === text && !input.options.some((other) => other.id === one.id),
    );
    return { id: 0, votes: 0, own: false, ...known, text };
  });
  return { ...input, options, closed: before?.closed ?? false };
}
