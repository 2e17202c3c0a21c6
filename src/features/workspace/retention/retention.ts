import type { Core } from '../../../chat/chat-host.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { isOfOneConversation } from '../../../chat/errors/unreadable-pack.js';
import { decodeLogEnd, type LogHead } from '../../../chat/message-log/log-ends.js';
import { readMessage, readMessages } from '../../../chat/message-log/message-log.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { tables } from '../../../chat/tables/tables.js';
import type { StickerStore } from '../../messaging/stickers/sticker-store.js';
import { conversationIds, groupRange } from '../../../chat/store-access/conversation-ids.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read, readIntactRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, tryTransact } from '../../../chat/store-access/transaction.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { day } from '../../../platform/time/durations.js';
import type { FileCollector } from '../../messaging/files/file-collector.js';
import type { LegalHolds } from './legal-holds.js';
import { retentionTables } from './tables.js';

/** Limits for messages. A missing limit does not apply. */
export type RetentionLimits = {
  /** Maximum age of a message in milliseconds. */
  readonly maxAge?: number | undefined;
  /** Maximum number of messages per conversation, including deleted ones. */
  readonly maxMessages?: number | undefined;
};

export type RetentionOptions = RetentionLimits & {
  /** Milliseconds before the first run, and between runs. Defaults: 1 minute and 1 hour. */
  readonly first?: number;
  readonly interval?: number;
};

type Parts = Pick<Core, 'context' | 'isMyTurn' | 'owners' | 'writers'> & {
  readonly collector: FileCollector;
  readonly holds: LegalHolds;
  readonly stickers: StickerStore;
};

/** Number of messages per commit. */
const together = 200;

/**
 * Deletes the texts of messages that exceed the limits for age or number, as if their senders had deleted
 * them for everyone. Message numbers stay the same (docs/development/design/history.md#retention). The work can be interrupted
 * at any point.
 */
export class Retention {
  readonly job: SingletonJob;

  constructor(
    private readonly parts: Parts,
    private readonly options: RetentionOptions,
  ) {
    const { first = 60_000, interval = 3_600_000 } = options;
    this.job = new SingletonJob(parts, {
      name: 'retention',
      firstDelay: first,
      interval,
      run: async () => this.sweep(),
      onError: (err) => parts.context.logger.warn({ err }, 'some expired messages could not be deleted yet'),
    });
  }

  /**
   * Applies the limits to all conversations, or only to groups if the service has no limit. Does nothing
   * during an import. Throws StoreError.
   */
  private async sweep(): Promise<void> {
    const { store, logger } = this.parts.context;
    const { maxAge, maxMessages } = this.options;
    const isLimited = maxAge !== undefined || maxMessages !== undefined;
    // Other clean-up that one node does as often.
    await this.parts.holds.finish();
    await this.parts.owners.catchUp();
    await this.parts.collector.collect();
    for await (const id of conversationIds(store, isLimited ? partitions.conversation.all() : groupRange())) {
      if ((await importUnfinished(store)) || this.job.closed) return;
      try {
        if (isLimited || isGroupId(id)) await this.trim(id);
      } catch (error) {
        if (!isOfOneConversation(error)) throw error;
        logger.error(
          { err: error, conversationId: id },
          'expired messages of a conversation cannot be deleted',
        );
      }
      await yieldToEventLoop();
    }
  }

  private async trim(id: string): Promise<void> {
    const { store } = this.parts.context;
    const place = retentionTables.cursor.at(id);
    const isGroup = isGroupId(id);
    const [cursor, head, group, info] = await read(store, [
      place,
      isGroup ? tables.groupHead.at(id) : tables.head.at(id),
      isGroup ? tables.group.at(id) : undefined,
      isGroup ? undefined : tables.info.at(id),
    ]);
    const end = decodeLogEnd(id, group ?? info, head);
    if (!end) return;
    if (end.over) {
      // The conversation is being deleted.
      if (cursor) await deleteRows(store, [cursor]);
      return;
    }
    const { maxAge = Infinity, maxMessages } = this.limitsOf(group?.record.retentionDays ?? 0);
    const oldest = confirmedTime(this.parts.context) - maxAge;
    const last = await this.lastOver(id, end.head, oldest, maxMessages);
    let done = cursor?.record.seq ?? 0;
    const fromSeq = done + 1;
    const spared = done < last ? await this.sparedIn(id, info?.record.memberIds ?? []) : [];
    let messages = 0;
    try {
      while (done < last && !this.job.closed) {
        const to = Math.min(last, done + together);
        const deleted = await this.deleteTexts(id, done + 1, to, spared);
        if (deleted === undefined) return;
        messages += deleted;
        done = to;
        // Remember the position, so that the next run starts after the expired messages.
        if (spared.every((seq) => seq > to))
          await tryTransact(store, (tx) => {
            tx.put(place, { seq: to });
            tx.useReserve();
          });
        await yieldToEventLoop();
      }
    } finally {
      const olderThan = oldest > 0 ? new Date(oldest) : undefined;
      const details = { conversationId: id, messages, fromSeq, toSeq: done, olderThan, maxMessages };
      if (messages > 0) this.parts.context.logger.info(details, 'deleted expired messages');
    }
  }

  /** Messages that ring or will ring again (G14), and notes to oneself that are still the only place of a sticker. */
  private async sparedIn(id: string, [accountId, peerId]: readonly string[]): Promise<readonly number[]> {
    const { context, stickers } = this.parts;
    if (accountId !== undefined && peerId === undefined) return stickers.rescue(accountId);
    const ringing = await readIntactRows(context.store, tables.escalation.range(id));
    const waiting = await readIntactRows(context.store, tables.reopening.range(id));
    // A message may have left the second table for the first one between the reads.
    const reopened = await readIntactRows(context.store, tables.escalation.range(id));
    return [...ringing, ...waiting, ...reopened].map(({ parts: [, seq] }) => seq);
  }

  /** Returns the number of deleted texts, or undefined if they can't be deleted now. */
  private async deleteTexts(
    id: string,
    from: number,
    to: number,
    spared: readonly number[],
  ): Promise<number | undefined> {
    const { messages } = await readMessages(this.parts.context.store, [{ id, from, to: to + 1 }]);
    const seqs = messages.flatMap((found) =>
      found.filter(({ seq, record }) => record.text !== null && !spared.includes(seq)).map(({ seq }) => seq),
    );
    if (seqs.length === 0) return 0;
    try {
      await this.parts.writers.get(id).delete(undefined, seqs);
      return seqs.length;
    } catch (error) {
      // The conversation has ended, or too many others write to it. The next run tries again.
      if (error instanceof ChatError) return undefined;
      throw error;
    }
  }

  /** A group may keep its messages for a shorter time than the service. */
  private limitsOf(days: number): RetentionLimits {
    const { maxAge, maxMessages } = this.options;
    return { maxMessages, maxAge: days > 0 ? Math.min(days * day, maxAge ?? Infinity) : maxAge };
  }

  /** Number of the last message that exceeds a limit; 0: none. */
  private async lastOver(
    id: string,
    { seq, lastTime }: LogHead,
    oldest: number,
    maxMessages: number | undefined,
  ): Promise<number> {
    const tooMany = maxMessages === undefined ? 0 : seq - maxMessages;
    if (oldest === -Infinity) return tooMany;
    if (lastTime < oldest) return seq;
    // The times of messages never decrease, so bisection works.
    let over = Math.max(tooMany, 0);
    for (let kept = seq; over + 1 < kept;) {
      const middle = Math.floor((over + kept) / 2);
      const message = await readMessage(this.parts.context.store, id, middle);
      // The conversation was deleted in the meantime.
      if (!message) return 0;
      if (message.record.createTime < oldest) over = middle;
      else kept = middle;
    }
    return over;
  }
}
