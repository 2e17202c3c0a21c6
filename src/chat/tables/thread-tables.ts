import { isImported } from './imported-id.js';
import { latestFirst } from './latest-first.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, type RecordOf } from './record.js';
import type { MessageRecord } from './message-record.js';
import { defineTable, type RowRange } from './table.js';

const { number, time, flag, listOf } = kinds;

/** Number of last answers whose numbers and senders a thread's record has. */
export const tailLength = 5;

/** A thread. It stays when its answers are deleted. */
export type ThreadRecord = RecordOf<typeof threadRecord>;
const threadRecord = defineRecord('thread', {
  answers: number,
  /** Numbers of the last answers in their order, and of their senders. */
  tail: listOf(number),
  senders: listOf(number),
  /** createTime of the last answer; 0: none. */
  lastTime: time,
  /** No answer after this number mentions anybody. */
  lastMention: number,
  titled: flag,
  /** The root's author and those whom it mentions were made followers. Imported threads begin without any. */
  seeded: flag,
  /**
   * The group's `threadTurn` at the last activity, under which the thread has an ActivityRecord. 0: it has neither
   * answers nor a title, and is in no list.
   */
  turn: number,
  /** Time of that activity. Never lower than that of an earlier turn. */
  time,
});

export const noReplies: ThreadRecord = {
  answers: 0,
  tail: [],
  senders: [],
  lastTime: 0,
  lastMention: 0,
  titled: false,
  seeded: false,
  turn: 0,
  time: 0,
};

/** What counts need of an answer, so that they read no messages. Deleted with it. */
export type ReplyRecord = RecordOf<typeof replyRecord>;
const replyRecord = defineRecord('answer', {
  sender: number,
  time,
  mentions: listOf(number),
  /** It comes from another service, and is never unread. */
  imported: flag,
});

export function replyOf(record: MessageRecord): ReplyRecord {
  const { sender, createTime: time, mentions } = record;
  return { sender, time, mentions, imported: isImported(record) };
}

/** Orders a group's threads by activity. `seq`: the group's last message at that time. */
export type ActivityRecord = RecordOf<typeof activityRecord>;
const activityRecord = defineRecord('activity of a thread', { root: number, seq: number });

/** A member follows a thread. Only answers after `since` can be unread. */
const follow = defineRecord('follower of a thread', { since: number });

/** How far the user has read a thread. */
const positionRecord = defineRecord('position in a thread', { readSeq: number });

/** The same for many threads. `roots`: as deltas. `distances`: from each root to its `readSeq`. */
const mergedPositionsRecord = defineRecord('list of positions in threads', {
  roots: listOf(number),
  distances: listOf(number),
});

export const threadTables = {
  thread: defineTable({ key: keyIn.conversation<[root: number]>('t'), record: threadRecord }),
  answer: defineTable({
    key: keyIn.conversation<[root: number, seq: number]>('tr'),
    record: replyRecord,
    backup: 'lasting',
  }),
  activity: defineTable({ key: keyIn.conversation<[latestFirstTurn: number]>('ta'), record: activityRecord }),
  /** `number`: of the member. */
  follow: defineTable({ key: keyIn.conversation<[number: number, root: number]>('tf'), record: follow }),
  /** The same, indexed by thread. */
  follower: defineTable({ key: keyIn.conversation<[root: number, number: number]>('tw'), record: follow }),
  position: defineTable({
    key: keyIn.user<[groupId: string, root: number]>('tp'),
    record: positionRecord,
    export: 'custom',
  }),
  mergedPositions: defineTable({
    key: keyIn.user<[groupId: string, block: number]>('tm'),
    record: mergedPositionsRecord,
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
