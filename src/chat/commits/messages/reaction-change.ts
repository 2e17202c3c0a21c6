import { voteEmoji } from '../../../model/content/fallback.js';
import { ChatError } from '../../errors/chat-error.js';
import { pollIn } from '../../message-log/message-content.js';
import { isVoteKey, optionIdsOf, voteKey } from '../../message-log/votes.js';
import type { StoredPoll } from '../../tables/stored-content.js';
import type { MessageCommitBuilder } from './message-commit-builder.js';
import type { React, Vote } from './message-operations.js';

export const maxEmojis = 50;

/** Adds one reaction or vote to a commit, or its removal. */
export class ReactionChange {
  constructor(
    private readonly messages: MessageCommitBuilder,
    private readonly operation: React | Vote,
    /** The person's number in the conversation. */
    private readonly number: number,
    /** Adds the message to the change log and returns the number of its entry. */
    private readonly log: () => number,
  ) {}

  /** Throws ChatError before it has changed anything. */
  apply(): void {
    const { messages, operation } = this;
    const { seq, remove } = operation;
    const poll = pollIn(messages.get(seq).record);
    if (operation.type === 'vote') {
      if (!poll) throw new ChatError('NOT_A_POLL');
      return this.vote(poll, operation.optionId);
    }
    const { emoji } = operation;
    const { emojis, optionIds } = messages.annotation(seq);
    if (poll && voteEmoji.includes(emoji)) {
      const option = poll.options[voteEmoji.indexOf(emoji)];
      // Version 0.3 has taken numbers without an option as reactions. They can be removed while they are shown.
      if (option || optionIds || !remove) return this.vote(poll, option?.id ?? 0);
    }
    const others = poll ? emojis.filter((key) => !isVoteKey(key)) : emojis;
    if (!remove && !others.includes(emoji) && others.length >= maxEmojis)
      throw new ChatError('REACTIONS_TOO_MANY');
    this.toggle(emoji, remove);
  }

  private vote(poll: StoredPoll, optionId: number): void {
    const { seq, remove } = this.operation;
    const optionIds = optionIdsOf(poll);
    if (!optionIds.includes(optionId)) {
      if (remove) return;
      throw new ChatError('POLL_OPTION_NOT_FOUND');
    }
    const isChosen = (id: number): boolean => this.orderOf(voteKey(id)) !== undefined;
    const replaces = poll.single && !remove;
    const changed = optionIds.filter((id) =>
      id === optionId ? isChosen(id) === remove : replaces && isChosen(id),
    );
    // The retry of a vote that counts succeeds, even if the poll was closed since.
    if (changed.length === 0) return;
    if (poll.closed) throw new ChatError('POLL_CLOSED');
    for (const id of changed) this.toggle(voteKey(id), isChosen(id));
    this.messages.setAnnotation(seq, { optionIds });
  }

  private orderOf(key: string): number | undefined {
    return this.messages.reactionOf(this.operation.sender.accountId, this.operation.seq, key);
  }

  private toggle(key: string, remove: boolean): void {
    const { messages, number } = this;
    const { seq, sender } = this.operation;
    const before = this.orderOf(key);
    if ((before === undefined) !== remove) {
      const { emojis, counts } = messages.annotation(seq);
      const order = this.log();
      messages.setReaction(
        sender.accountId,
        seq,
        key,
        before === undefined ? { order, number } : { order: before },
      );
      const all = emojis.includes(key) ? emojis : [...emojis, key];
      const counted = all.map((one, i) => (counts[i] ?? 0) + (one === key ? (remove ? -1 : 1) : 0));
      messages.setAnnotation(seq, {
        emojis: all.filter((_, i) => (counted[i] ?? 0) > 0),
        counts: counted.filter((count) => count > 0),
      });
    }
  }
}
