import { Job } from '../../platform/jobs/job.js';
import type { Entry } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../../chat/concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { confirmedTime } from '../../chat/context/confirmed-time.js';
import { isGroupId } from '../../chat/context/ids.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { isOfOneConversation } from '../../chat/errors/unreadable-pack.js';
import { decodeLogEnd, logEndRequests } from '../../chat/message-log/log-ends.js';
import type { LogHead } from '../../chat/message-log/log-ends.js';
import { readMessage, readMessages } from '../../chat/message-log/message-log.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import type { StickerStore } from '../stickers/sticker-store.js';
import { conversationIds } from '../../chat/store-access/conversation-ids.js';
import { saysUnfinished } from '../../chat/store-access/import-state.js';
import { groupRange } from '../../chat/tables/key-ranges.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';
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

/** Number of messages per commit. */
const together = 200;
const day = 86_400_000;

/**
 * Deletes the texts of messages that exceed the limits for age or number, as if their senders had deleted
 * them for everyone. Message numbers stay the same (docs/development/decisions/retention.md). The work can be interrupted
 * at any point.
 */
export class Retention {
  private readonly job: Job;

  constructor(
    private readonly context: ChatContext,
    private readonly writers: ConversationWriters,
    private readonly stickers: Pick<StickerStore, 'rescue'>,
    private readonly options: RetentionOptions,
    isMyTurn: () => boolean,
    /** Other work of the same node, before each run. */
    private readonly prepare: () => Promise<void> = async () => Promise.resolve(),
  ) {
    const { first = 60_000, interval = 3_600_000 } = options;
    this.job = new Job({
      name: 'retention',
      observer: context.jobObserver,
      firstDelay: first,
      interval,
      run: async () => (isMyTurn() ? this.sweep() : 'skipped'),
      onError: (err) => context.logger.warn({ err }, 'some expired messages could not be deleted yet'),
    });
  }

  start(): void {
    this.job.start();
  }

  /** Waits for the running commit. Idempotent. */
  async close(): Promise<void> {
    await this.job.close();
  }

  /**
   * Applies the limits to all conversations, or only to groups if the service has no limit. Does nothing
   * during an import. Throws StoreError.
   */
  async sweep(): Promise<void> {
    const { store, logger } = this.context;
    const { maxAge, maxMessages } = this.options;
    const isLimited = maxAge !== undefined || maxMessages !== undefined;
    await this.prepare();
    for await (const id of conversationIds(store, isLimited ? partitions.conversation.all() : groupRange())) {
      const { results } = await store.read([{ key: tables.importMarker.key() }]);
      if (this.job.closed || saysUnfinished(results[0]?.[0])) return;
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
    const { store } = this.context;
    const { results } = await store.read([...logEndRequests(id), { key: retentionTables.cursor.key(id) }]);
    const [about, stored, cursor] = results.map(([entry]) => entry);
    const end = decodeLogEnd(id, about, stored);
    if (!end) return;
    if (end.over) {
      // The conversation is being deleted.
      if (cursor)
        await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key: cursor.key }] });
      return;
    }
    const { maxAge = Infinity, maxMessages } = this.limitsOf(id, about);
    const oldest = confirmedTime(this.context) - maxAge;
    const last = await this.lastOver(id, end.head, oldest, maxMessages);
    let done = cursor ? retentionTables.cursor.decode(cursor.value).seq : 0;
    const fromSeq = done + 1;
    const spared = done < last ? await this.sparedIn(id, about) : [];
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
          await store.commit({
            reserve: true,
            checks: [],
            writes: [
              {
                type: 'put',
                key: retentionTables.cursor.key(id),
                value: retentionTables.cursor.encode({ seq: done }),
              },
            ],
          });
        await yieldToEventLoop();
      }
    } finally {
      const olderThan = oldest > 0 ? new Date(oldest) : undefined;
      const details = { conversationId: id, messages, fromSeq, toSeq: done, olderThan, maxMessages };
      if (messages > 0) this.context.logger.info(details, 'retention has deleted expired messages');
    }
  }

  /** Notes to oneself that are still the only place of a sticker. */
  private async sparedIn(id: string, about: Entry | undefined): Promise<readonly number[]> {
    if (!about || isGroupId(id)) return [];
    const [accountId, peerId] = tables.info.decode(about.value).memberIds;
    return accountId !== undefined && peerId === undefined ? this.stickers.rescue(accountId) : [];
  }

  /** Returns the number of deleted texts, or undefined if they can't be deleted now. */
  private async deleteTexts(
    id: string,
    from: number,
    to: number,
    spared: readonly number[],
  ): Promise<number | undefined> {
    const { messages } = await readMessages(this.context.store, [{ id, from, to: to + 1 }]);
    const seqs = messages.flatMap((found) =>
      found.filter(({ seq, record }) => record.text !== null && !spared.includes(seq)).map(({ seq }) => seq),
    );
    if (seqs.length === 0) return 0;
    try {
      await this.writers.get(id).delete(undefined, seqs);
      return seqs.length;
    } catch (error) {
      // The conversation has ended, or too many others write to it. The next run tries again.
      if (error instanceof ChatError) return undefined;
      throw error;
    }
  }

  /** A group may keep its messages for a shorter time than the service. */
  private limitsOf(id: string, about: Entry | undefined): RetentionLimits {
    const { maxAge, maxMessages } = this.options;
    const days = about && isGroupId(id) ? tables.group.decode(about.value).retentionDays : 0;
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
      const message = await readMessage(this.context.store, id, middle);
      // The conversation was deleted in the meantime.
      if (!message) return 0;
      if (message.record.createTime < oldest) over = middle;
      else kept = middle;
    }
    return over;
  }
}
