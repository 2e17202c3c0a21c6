import type { Store } from '../../storage/kv/store.js';
import { isGroupId } from '../context/ids.js';
import type { EventBody, Message } from '../context/types.js';
import { keyOfEmoji, optionIdsOf, talliesOf, withReactions } from '../message-log/votes.js';
import { readRows } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import type { BlockCache } from './block-cache.js';

type Counted = { readonly emoji: string; readonly count: number };

/**
 * Hides the reactions of people whom a reader blocks. In groups, the stored counts are those for all members: subtracts
 * these reactions for each reader.
 */
export class IgnoredReactions {
  constructor(
    private readonly store: Pick<Store, 'read'>,
    readonly blocks: BlockCache,
  ) {}

  /** Messages of a group, as the reader may see them. */
  async without(accountId: string, id: string, messages: readonly Message[]): Promise<Message[]> {
    const ignored = await this.count(
      accountId,
      id,
      messages.flatMap(({ seq, reactions }) => (reactions ? [seq] : [])),
    );
    if (ignored.size === 0) return [...messages];
    return messages.map((message) => {
      const { seq, reactions = [], content } = message;
      return withReactions(message, subtract(seq, reactions, ignored, optionIdsOf(content)));
    });
  }

  /** An event about a changed message, as the reader may see it. */
  async inEvent(accountId: string, body: EventBody): Promise<EventBody> {
    if (body.type === 'messageChanged') {
      const [message = body.message] = await this.without(accountId, body.message.conversationId, [
        body.message,
      ]);
      return { ...body, message };
    }
    if (body.type !== 'messageMarked' || !isGroupId(body.conversationId)) return body;
    const { conversationId, seq, reactions, reacted } = body;
    const blocked = await this.blocks.by(accountId);
    if (blocked.size === 0) return body;
    const ignored = await this.count(accountId, conversationId, [seq]);
    const optionIds = body.tallies?.map(({ optionId }) => optionId);
    const shown = subtract(seq, reactions, ignored, optionIds);
    return {
      ...body,
      reactions: shown,
      ...(optionIds && { tallies: talliesOf(optionIds, shown) }),
      reacted: reacted.filter((one) => !blocked.has(one.accountId)),
    };
  }

  /** Number of reactions by blocked people to these messages, by `SEQ EMOJI`. */
  private async count(
    accountId: string,
    id: string,
    seqs: readonly number[],
  ): Promise<ReadonlyMap<string, number>> {
    const counts = new Map<string, number>();
    if (seqs.length === 0 || !isGroupId(id)) return counts;
    const [from, to] = [Math.min(...seqs), Math.max(...seqs) + 1];
    for (const blocked of await this.blocks.by(accountId)) {
      const range = tables.reacted.between([id, blocked, from], [id, blocked, to]);
      for (const { parts } of await readRows(this.store, range)) {
        const [, , seq, emoji] = parts;
        const name = `${seq} ${emoji}`;
        counts.set(name, (counts.get(name) ?? 0) + 1);
      }
    }
    return counts;
  }
}

function subtract<T extends Counted>(
  seq: number,
  reactions: readonly T[],
  ignored: ReadonlyMap<string, number>,
  optionIds: readonly number[] | undefined,
): T[] {
  return reactions.flatMap((one) => {
    const count = one.count - (ignored.get(`${seq} ${keyOfEmoji(one.emoji, optionIds)}`) ?? 0);
    return count > 0 ? [{ ...one, count }] : [];
  });
}
