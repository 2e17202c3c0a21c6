import type { Time } from '../context/types.js';
import { isImported } from './imported-id.js';
import { latestFirst } from './latest-first.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import type { MessageRecord } from './tables.js';
import { defineTable } from './table.js';
import type { RowRange } from './table.js';

const { number, flag, listOf } = kinds;

/** Number of last answers whose numbers and senders a thread's record has. */
export const tailLength = 5;

/** A thread. It stays when its answers are deleted. */
export type ThreadRecord = {
  readonly answers: number;
  /** Numbers of the last answers in their order, and of their senders. */
  readonly tail: readonly number[];
  readonly senders: readonly number[];
  /** createTime of the last answer; 0: none. */
  readonly lastTime: Time;
  /** No answer after this number mentions anybody. */
  readonly lastMention: number;
  readonly titled: boolean;
  /** The root's author and those whom it mentions were made followers. Imported threads begin without any. */
  readonly seeded: boolean;
  /**
   * The group's `threadTurn` at the last activity, under which the thread has an ActivityRecord. 0: it has neither
   * answers nor a title, and is in no list.
   */
  readonly turn: number;
  /** Time of that activity. Never lower than that of an earlier turn. */
  readonly time: Time;
};

export const noReplies: ThreadRecord = {
  ...{ answers: 0, tail: [], senders: [], lastTime: 0, lastMention: 0 },
  ...{ titled: false, seeded: false, turn: 0, time: 0 },
};

/** What counts need of an answer, so that they read no messages. Deleted with it. */
export type ReplyRecord = {
  readonly sender: number;
  readonly time: Time;
  readonly mentions: readonly number[];
  /** It comes from another service, and is never unread. */
  readonly imported: boolean;
};

export function replyOf(record: MessageRecord): ReplyRecord {
  const { sender, createTime: time, mentions } = record;
  return { sender, time, mentions, imported: isImported(record) };
}

/** Orders a group's threads by activity. `seq`: the group's last message at that time. */
export type ActivityRecord = { readonly root: number; readonly seq: number };

/** A member follows a thread. Only answers after `since` can be unread. */
export type FollowRecord = { readonly since: number };

/** How far the user has read a thread. */
export type PositionRecord = { readonly readSeq: number };

/** The same for many threads. `roots`: as deltas. `distances`: from each root to its `readSeq`. */
export type MergedPositionsRecord = {
  readonly roots: readonly number[];
  readonly distances: readonly number[];
};

const follow = defineRecord<FollowRecord>('follower of a thread', { since: number });

export const threadTables = {
  thread: defineTable({
    key: keyIn.conversation<[root: number]>('t'),
    record: defineRecord<ThreadRecord>('thread', {
      answers: number,
      tail: listOf(number),
      senders: listOf(number),
      lastTime: number,
      lastMention: number,
      titled: flag,
      seeded: flag,
      turn: number,
      time: number,
    }),
  }),
  answer: defineTable({
    key: keyIn.conversation<[root: number, seq: number]>('tr'),
    record: defineRecord<ReplyRecord>('answer', {
      sender: number,
      time: number,
      mentions: listOf(number),
      imported: flag,
    }),
    backup: 'lasting',
  }),
  activity: defineTable({
    key: keyIn.conversation<[latestFirstTurn: number]>('ta'),
    record: defineRecord<ActivityRecord>('activity of a thread', { root: number, seq: number }),
  }),
  /** `number`: of the member. */
  follow: defineTable({
    key: keyIn.conversation<[number: number, root: number]>('tf'),
    record: follow,
  }),
  /** The same, indexed by thread. */
  follower: defineTable({
    key: keyIn.conversation<[root: number, number: number]>('tw'),
    record: follow,
  }),
  position: defineTable({
    key: keyIn.user<[groupId: string, root: number]>('tp'),
    record: defineRecord<PositionRecord>('position in a thread', { readSeq: number }),
    export: 'custom',
  }),
  mergedPositions: defineTable({
    key: keyIn.user<[groupId: string, block: number]>('tm'),
    record: defineRecord<MergedPositionsRecord>('list of positions in threads', {
      roots: listOf(number),
      distances: listOf(number),
    }),
    backup: 'lasting',
    export: 'custom',
  }),
};

/** The activities of threads with after < turn <= upTo, latest first. */
export function activitiesBetween(
  groupId: string,
  after: number,
  upTo = Number.MAX_SAFE_INTEGER,
): RowRange<[string, number], ActivityRecord> {
  return threadTables.activity.between([groupId, latestFirst(upTo)], [groupId, latestFirst(after)]);
}
