import { pageTables } from './alert-tables.js';
import { urgentTables } from './urgent-tables.js';
import type { GroupEvent, NotificationLevel, Section, Time } from '../context/types.js';
import { accountTables } from './account-tables.js';
import { isAttachedFile } from './attached-file.js';
import type { AttachedFile } from './attached-file.js';
import { blockTables } from './block-tables.js';
import { botTables } from './bot-tables.js';
import { changeTables } from './change-tables.js';
import { factorTables } from './factor-tables.js';
import { fileTables } from './file-tables.js';
import { groupTables } from './group-tables.js';
import type { UnreadMark } from './group-tables.js';
import { keywordTables } from './keyword-tables.js';
import { policyTables } from './policy-tables.js';
import { preferenceTables } from './preference-tables.js';
import type { Readable } from './readable-ranges.js';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since } from './record.js';
import { keyIn } from './partitions.js';
import { scheduleTables } from './schedule-tables.js';
import { serviceTables } from './service-tables.js';
import { sessionTables } from './session-tables.js';
import { storeTables } from './store-tables.js';
import { isStoredContent } from './stored-content.js';
import type { StoredContent } from './stored-content.js';
import { defineTable } from './table.js';
import { isStoredTeamMention, teamTables } from './team-tables.js';
import type { StoredTeamMention } from './team-tables.js';
import { threadTables } from './thread-tables.js';

const { text, number, flag, maybe, listOf, oneOf } = kinds;
const optionalNumber = (value: unknown): value is number | undefined => value === undefined || number(value);

/** A conversation that the user is in. */
export type EntryRecord = {
  readonly readSeq: number;
  /** Number of messages from others up to `readSeq`. */
  readonly readOthers: number;
  /** Number of messages from others after `readSeq` that the user has deleted for itself. */
  readonly hiddenUnread: number;
  /** '': the default. */
  readonly notifications: NotificationLevel | '';
  /** When the setting returns to the default; 0: never. */
  readonly notificationsUntil: Time;
  /** Whether the user has marked the conversation as unread. */
  readonly marked: UnreadMark;
  /** Number of messages that the user had sent at the time of the mark. */
  readonly markedAt: number;
  /** Where the conversation is in the user's list, and since when; 0: it was never moved. */
  readonly section: Section;
  readonly sectionTime: Time;
  /** The first message that is marked as unread, or 0, and the number of such marks. Undefined before the first. */
  readonly unreadFrom?: number | undefined;
  readonly markVersion?: number | undefined;
  /** As in `GroupEntryRecord`. */
  readonly answersRead: number;
  readonly threadsChecked: number;
  readonly threadsOpen: readonly number[];
};

/** Marks a message that the user has deleted for itself. `own`: the user sent it. */
export type HiddenRecord = { readonly own: boolean };

/** The members of a direct conversation, in the order of `directMembers`. */
export type InfoRecord = {
  readonly memberIds: readonly string[];
  /** Empty for a deleted account. */
  readonly memberNames: readonly string[];
  readonly memberDeleted: readonly boolean[];
};

/** The head of a direct conversation. Every commit to the log checks its revision. */
export type HeadRecord = {
  /** Sequence number of the last message; 0: none. */
  readonly seq: number;
  /** createTime of the last message. */
  readonly lastTime: Time;
  readonly closed: boolean;
  /** Number of messages sent by each member, in the order of the members. */
  readonly counts: readonly number[];
  /** Number of the last entry in the change log; 0: none. */
  readonly deletions: number;
  /** Account ids of the members who block the other one or once did (src/chat/membership/direct-heads.ts). */
  readonly blockers: readonly string[];
  /** The messages that each of the `blockers` may read. */
  readonly readable: readonly Readable[];
  /** Forwarded operations with a lower epoch are not applied (src/chat/writer/forwarding/fence.ts). */
  readonly epoch: number;
  /** Increases with each reply in a thread; 0: the conversation has never had one. */
  readonly threadTurn: number;
};

/** A message. */
export type MessageRecord = {
  /** The sender's index among the members. In a group: the member's number. */
  readonly sender: number;
  /** How many messages this sender had sent, including this one. In a group: 0. */
  readonly ordinal: number;
  readonly createTime: Time;
  readonly clientMessageId: string;
  /** null: the message was deleted for everyone. */
  readonly text: string | null;
  /**
   * Revision at which the message was appended. Only stored when an edit or a deletion rewrites the record;
   * null before that.
   */
  readonly appended: number | null;
  /** In a group: numbers of the mentioned members; 0 stands for everybody. */
  readonly mentions: readonly number[];
  /** In a group: the kind of event that the message reports; '': a normal message. */
  readonly event: GroupEvent['kind'] | '';
  /** Numbers of the members whom the event concerns. */
  readonly subjects: readonly number[];
  /** Number of the message that this one replies to; 0: none. */
  readonly replyTo: number;
  /** In a group: number of that message's author, who is notified as if mentioned; 0: nobody. */
  readonly answered: number;
  /** Username of the original author; '': the account was deleted; null: the message was not forwarded. */
  readonly forwardedFrom: string | null;
  /** When the text was last edited; 0: never. */
  readonly editTime: Time;
  readonly files: readonly AttachedFile[];
  /** Number of the first message of the thread in which this one is an answer; 0: none. */
  readonly thread: number;
  /** The answer is shown in the conversation too. */
  readonly alsoToGroup: boolean;
  /** Of the thread that this message begins; '': none. */
  readonly title: string;
  /** Use `contentIn`: a poll or a call can also be stored as its text alone. */
  readonly content?: StoredContent | undefined;
  /** The mentioned teams, if any. Their members are in `mentions`, too. */
  readonly teams?: readonly StoredTeamMention[] | undefined;
};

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
    record: defineCompactRecord<EntryRecord>('entry', {
      readSeq: number,
      readOthers: number,
      hiddenUnread: number,
      notifications: since(2, oneOf('', 'all', 'mentions', 'none'), ''),
      notificationsUntil: since(2, number, 0),
      marked: since(3, oneOf('', 'unread', 'ended'), ''),
      markedAt: since(3, number, 0),
      section: since(4, oneOf('main', 'pinned', 'archive'), 'main'),
      sectionTime: since(4, number, 0),
      unreadFrom: optionalSince(5, optionalNumber),
      markVersion: optionalSince(5, optionalNumber),
      answersRead: since(6, number, 0),
      threadsChecked: since(6, number, 0),
      threadsOpen: since(6, listOf(number), []),
    }),
    export: 'custom',
  }),
  hidden: defineTable({
    key: keyIn.user<[conversationId: string, seq: number]>('h'),
    record: defineRecord<HiddenRecord>('hidden mark', { own: flag }),
    backup: 'lasting',
    export: 'custom',
  }),
  info: defineTable({
    key: keyIn.conversation('i'),
    record: defineRecord<InfoRecord>('conversation', {
      memberIds: listOf(text),
      memberNames: listOf(text),
      memberDeleted: listOf(flag),
    }),
    backup: 'lasting',
  }),
  head: defineTable({
    key: keyIn.conversation('h'),
    record: defineCompactRecord<HeadRecord>('head', {
      seq: number,
      lastTime: number,
      closed: flag,
      counts: listOf(number),
      deletions: number,
      blockers: since(2, listOf(text), []),
      readable: since(2, listOf(listOf(number)), []),
      epoch: since(3, number, 0),
      threadTurn: since(4, number, 0),
    }),
  }),
  message: defineTable({
    key: keyIn.conversation<[seq: number]>('m'),
    record: defineCompactRecord<MessageRecord>('message', {
      sender: number,
      ordinal: number,
      createTime: number,
      clientMessageId: text,
      text: maybe(text),
      appended: maybe(number),
      mentions: since(2, listOf(number), []),
      event: since(
        2,
        oneOf('', 'created', 'joined', 'left', 'added', 'removed', 'title', 'topic', 'settings', 'role'),
        '',
      ),
      subjects: since(2, listOf(number), []),
      replyTo: since(3, number, 0),
      answered: since(3, number, 0),
      forwardedFrom: since(3, maybe(text), null),
      editTime: since(3, number, 0),
      files: since(3, listOf(isAttachedFile), []),
      thread: since(4, number, 0),
      alsoToGroup: since(4, flag, false),
      title: since(4, text, ''),
      content: optionalSince(
        5,
        (value): value is StoredContent | undefined => value === undefined || isStoredContent(value),
      ),
      teams: optionalSince(6, listOf(isStoredTeamMention)),
    }),
    backup: 'lasting',
  }),
};
