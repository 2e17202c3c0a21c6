import { pageTables } from './alert-tables.js';
import { urgentTables } from './urgent-tables.js';
import { accountTables } from './account-tables.js';
import { blockTables } from './block-tables.js';
import { botTables } from './bot-tables.js';
import { changeTables } from './change-tables.js';
import { factorTables } from './factor-tables.js';
import { fileTables } from './file-tables.js';
import { groupTables, type UnreadMark } from './group-tables.js';
import { keywordTables } from './keyword-tables.js';
import { messageRecord } from './message-record.js';
import { policyTables } from './policy-tables.js';
import { preferenceTables } from './preference-tables.js';
import { isRanges } from './readable-ranges.js';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since, type RecordOf } from './record.js';
import { keyIn } from './partitions.js';
import { scheduleTables } from './schedule-tables.js';
import { serviceTables } from './service-tables.js';
import { sessionTables } from './session-tables.js';
import { storeTables } from './store-tables.js';
import { defineTable } from './table.js';
import { teamTables } from './team-tables.js';
import { threadTables } from './thread-tables.js';

const { text, number, time, flag, listOf, oneOf } = kinds;
const optionalNumber = (value: unknown): value is number | undefined => value === undefined || number(value);

/** A conversation that the user is in. */
export type EntryRecord = RecordOf<typeof entryRecord>;
const entryRecord = defineCompactRecord('entry', {
  readSeq: number,
  /** Number of messages from others up to `readSeq`. */
  readOthers: number,
  /** Number of messages from others after `readSeq` that the user has deleted for itself. */
  hiddenUnread: number,
  /** '': the default. */
  notifications: since(2, oneOf('', 'all', 'mentions', 'none'), ''),
  /** When the setting returns to the default; 0: never. */
  notificationsUntil: since(2, time, 0),
  /** Whether the user has marked the conversation as unread. */
  marked: since(3, oneOf<UnreadMark>('', 'unread', 'ended'), ''),
  /** Number of messages that the user had sent at the time of the mark. */
  markedAt: since(3, number, 0),
  /** Where the conversation is in the user's list, and since when; 0: it was never moved. */
  section: since(4, oneOf('main', 'pinned', 'archive'), 'main'),
  sectionTime: since(4, time, 0),
  /** The first message that is marked as unread, or 0, and the number of such marks. Undefined before the first. */
  unreadFrom: optionalSince(5, optionalNumber),
  markVersion: optionalSince(5, optionalNumber),
  /** As in `GroupEntryRecord`. */
  answersRead: since(6, number, 0),
  threadsChecked: since(6, number, 0),
  threadsOpen: since(6, listOf(number), []),
});

/** Marks a message that the user has deleted for itself. `own`: the user sent it. */
const hiddenRecord = defineRecord('hidden mark', { own: flag });

/** The members of a direct conversation, in the order of `directMembers`. */
export type InfoRecord = RecordOf<typeof infoRecord>;
const infoRecord = defineRecord('conversation', {
  memberIds: listOf(text),
  /** Empty for a deleted account. */
  memberNames: listOf(text),
  memberDeleted: listOf(flag),
});

/** The head of a direct conversation. Every commit to the log checks its revision. */
export type HeadRecord = RecordOf<typeof headRecord>;
const headRecord = defineCompactRecord('head', {
  /** Sequence number of the last message; 0: none. */
  seq: number,
  /** createTime of the last message. */
  lastTime: time,
  closed: flag,
  /** Number of messages sent by each member, in the order of the members. */
  counts: listOf(number),
  /** Number of the last entry in the change log; 0: none. */
  deletions: number,
  /** Account ids of the members who block the other one or once did (src/chat/membership/direct-heads.ts). */
  blockers: since(2, listOf(text), []),
  /** The messages that each of the `blockers` may read. */
  readable: since(2, listOf(isRanges), []),
  /** Forwarded operations with a lower epoch are not applied (src/chat/writer/forwarding/fence.ts). */
  epoch: since(3, number, 0),
  /** Increases with each reply in a thread; 0: the conversation has never had one. */
  threadTurn: since(4, number, 0),
});

export const tables = {
  ...accountTables,
  ...sessionTables,
  ...storeTables,
  ...groupTables,
  ...serviceTables,
  ...changeTables,
  ...fileTables,
  ...blockTables,
  ...keywordTables,
  ...threadTables,
  ...factorTables,
  ...botTables,
  ...preferenceTables,
  ...teamTables,
  ...scheduleTables,
  ...urgentTables,
  ...pageTables,
  ...policyTables,
  entry: defineTable({
    key: keyIn.user<[conversationId: string]>('c'),
    record: entryRecord,
    export: 'custom',
  }),
  hidden: defineTable({
    key: keyIn.user<[conversationId: string, seq: number]>('h'),
    record: hiddenRecord,
    backup: 'lasting',
    export: 'custom',
  }),
  info: defineTable({
    key: keyIn.conversation('i'),
    record: infoRecord,
    backup: 'lasting',
  }),
  head: defineTable({ key: keyIn.conversation('h'), record: headRecord }),
  message: defineTable({
    key: keyIn.conversation<[seq: number]>('m'),
    record: messageRecord,
    backup: 'lasting',
  }),
};
