import type { Store } from '../../storage/kv/store.js';
import { lruCache } from '../concurrency/lru-cache.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { isBlocking } from '../membership/direct-heads.js';
import { countOfOthers } from '../membership/direct-records.js';
import type { OwnDirect } from '../membership/own-directs.js';
import { countedAfter } from '../membership/unread-marks.js';
import { readLog, surelyLogged } from '../message-log/change-log.js';
import { readMessages } from '../message-log/message-log.js';
import { closedBetween, isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import { countedUpTo, withCursorAtMark } from './direct-cursor.js';

/**
 * A cached result. Valid while the account's entry has this revision and the change log this many entries.
 */
type Counted = {
  readonly revision: number;
  readonly deletions: number;
  /** Numbers of deleted messages that would otherwise count as unread. Some may have been deleted later. */
  readonly seqs: readonly number[];
};

const nothingCounted: Counted = { revision: 0, deletions: 0, seqs: [] };

export type DirectCount = {
  readonly unread: number;
  /** The messages that were not counted because they are deleted for everyone. Undefined for an estimate. */
  readonly deleted?: readonly number[];
};

/** Number of messages per read. */
const together = 250;

/**
 * Counts unread messages in direct conversations: messages from the other person after the read cursor that
 * were deleted neither for the reader nor for everyone. The stored counters ignore deletions for everyone,
 * because those are in the conversation's partition and the counters in each reader's. This class finds the
 * deleted messages and caches the result.
 */
export class DirectUnreadCounts {
  private readonly counted = lruCache<string, Counted>(10_000);

  constructor(private readonly store: Store) {}

  async of(accountId: string, direct: OwnDirect): Promise<DirectCount> {
    const own = await withCursorAtMark(this.store, accountId, direct);
    const stored = storedCount(accountId, own);
    const deleted = stored === 0 ? [] : await this.deleted(accountId, own);
    return { unread: Math.max(0, stored - deleted.length), deleted };
  }

  /** An upper bound that reads no message. */
  estimate(accountId: string, own: OwnDirect): DirectCount {
    const marked = Math.max(0, own.entry.readSeq - countedAfter(own.entry));
    return { unread: isBlocking(own.readable) ? 0 : storedCount(accountId, own) + marked };
  }

  /**
   * The messages after the read cursor that the other person has deleted for everyone, without those
   * that the reader has deleted for itself.
   */
  private async deleted(accountId: string, own: OwnDirect): Promise<readonly number[]> {
    const { id, state, entry, revision, readable } = own;
    const { seq: last, deletions } = state.head.record;
    if (deletions === 0) return [];
    const name = `${accountId} ${id}`;
    const known = this.counted.get(name);
    const before = known?.revision === revision && known.deletions <= deletions ? known : nothingCounted;
    // Messages hidden by a block are already subtracted.
    const unblocked = (all: readonly number[]) => all.filter((seq) => isReadable(readable, seq));
    if (before.deletions === deletions) return unblocked(before.seqs);
    const changes = deletions - before.deletions;
    // Read the change log if it is shorter than the list of unread messages. Most entries are reactions.
    const byLog = changes <= surelyLogged && changes < last - entry.readSeq;
    const wanted = byLog
      ? (await readLog(this.store, id, before.deletions, deletions))
          .flatMap(({ changed, seqs: deleted }) => (changed ? [] : deleted))
          .filter((seq) => seq > entry.readSeq && seq <= last)
      : Array.from({ length: last - entry.readSeq }, (_, i) => entry.readSeq + 1 + i);
    const found = await this.look(accountId, own, wanted);
    const seqs = [...new Set([...(byLog ? before.seqs : []), ...found])];
    this.counted.set(name, { revision, deletions, seqs });
    return unblocked(seqs);
  }

  /**
   * Those of these messages that the other person has deleted for everyone, without those that the reader has
   * deleted for itself.
   */
  private async look(accountId: string, own: OwnDirect, seqs: readonly number[]): Promise<readonly number[]> {
    const { id, state } = own;
    const self = state.info.record.memberIds.indexOf(accountId);
    const found: number[] = [];
    for (let at = 0; at < seqs.length; at += together) {
      const part = seqs.slice(at, at + together);
      const { messages, beside } = await readMessages(
        this.store,
        part.map((from) => ({ id, from })),
        [tables.entry.at(accountId, id), part.map((seq) => tables.hidden.at(accountId, id, seq))],
      );
      const [entry, marks] = beside;
      part.forEach((seq, i) => {
        const mark = marks[i];
        const record =
          mark && mark.revision <= countedUpTo(own, entry) ? undefined : messages[i]?.[0]?.record;
        if (record?.text === null && record.sender !== self) found.push(seq);
      });
      await yieldToEventLoop();
    }
    return found;
  }
}

/** Includes the messages that were deleted for everyone. */
function storedCount(accountId: string, { state, entry, readable }: OwnDirect): number {
  if (isBlocking(readable)) return 0;
  // A person who blocks can't send, so all messages hidden by a block are from the other one.
  const blocked = closedBetween(readable, entry.readSeq + 1, state.head.record.seq);
  return Math.max(0, countOfOthers(state, accountId) - entry.readOthers - entry.hiddenUnread - blocked);
}
