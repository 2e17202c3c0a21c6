import { keyAs, keyIn, partitions } from './partitions.js';
import { isRanges } from './readable-ranges.js';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since, type RecordOf } from './record.js';
import { defineTable } from './table.js';

const { text, number, time, bytes, flag, listOf, oneOf } = kinds;

/**
 * A user's mark of a conversation as unread. Reading the conversation changes it to 'ended', so that the
 * user's other devices learn of it. Sending a message also ends it, but writes nothing, because that would
 * need a second commit.
 */
export type UnreadMark = '' | 'unread' | 'ended';

/**
 * Partition user: a group that the user is or was in. Only the group's partition decides whether the user is
 * a member.
 */
export type GroupEntryRecord = RecordOf<typeof groupEntryRecord>;
const groupEntryRecord = defineCompactRecord('entry of a group', {
  readSeq: number,
  /** '': the default. */
  notifications: oneOf('', 'all', 'mentions', 'none'),
  /** When the setting returns to the default; 0: never. */
  notificationsUntil: time,
  /** Highest number of a message that the user has deleted for itself; 0: none. */
  lastHidden: number,
  /** False if the user has left. */
  joined: flag,
  /**
   * Increases each time the user joins. A delayed mark of an earlier departure has a lower turn and is
   * ignored.
   */
  turn: number,
  /** Whether the user has marked the group as unread. */
  marked: since(2, oneOf<UnreadMark>('', 'unread', 'ended'), ''),
  /** Number of the last message at the time of the mark. */
  markedAt: since(2, number, 0),
  /** Answers up to this number are read in all threads: a client without threads has shown them. */
  answersRead: since(3, number, 0),
  /**
   * A `threadTurn` of the group, and the roots of the followed threads that may have had unread answers then. Other
   * threads can only have some after later activity (threads/thread-scans.ts).
   */
  threadsChecked: since(3, number, 0),
  threadsOpen: since(3, listOf(number), []),
  /** Where the group is in the user's list, and since when; 0: it was never moved. */
  section: since(4, oneOf('main', 'pinned', 'archive'), 'main'),
  sectionTime: since(4, time, 0),
  /** The first message that is marked as unread, or 0, and the number of such marks. Undefined before the first. */
  unreadFrom: optionalSince(5, number, 0),
  markVersion: optionalSince(5, number, 0),
});

/** Partition conversation: a group's settings. */
export type GroupRecord = RecordOf<typeof groupRecord>;
const groupRecord = defineRecord('group', {
  title: text,
  topic: text,
  /** As typed, without '#'; '': none. */
  handle: text,
  createTime: time,
  join: oneOf('open', 'invited'),
  history: oneOf('all', 'sinceJoining'),
  posting: oneOf('all', 'moderators'),
  adding: oneOf('all', 'moderators'),
  /** Numbers of the members with these roles, in the order of their appointment. */
  owners: listOf(number),
  moderators: listOf(number),
  /** Which older messages newcomers may read: those sent while `history` was 'all'. */
  newcomers: isRanges,
  /** Number of the first message with read receipts; 0: there are none. */
  readersFrom: since(2, number, 0),
  /** Number of the first message whose read receipts include people who hide what they read; 0: none. */
  allReadersFrom: since(2, number, 0),
  /** Days after which messages are deleted, if the service has no shorter limit; 0: the service's limit. */
  retentionDays: since(3, number, 0),
  /** An administrator of the service has set `retentionDays`, and owners can't change it. */
  retentionFixed: since(3, flag, false),
  /** Id of a file; '': none. */
  picture: since(3, text, ''),
  /** Every new message outside threads gets a title. */
  topics: since(4, flag, false),
  /** Members of the service may read `newcomers` before joining. Only in open groups. */
  preview: since(5, flag, false),
  /** An administrator has archived the group. */
  readOnly: since(5, flag, false),
  /** The group was imported as a public archive, so `preview` applies although it is archived. Reopening ends this. */
  archivePreview: since(6, flag, false),
});

/** Partition conversation: the head of a group. Every commit to the group checks and rewrites it. */
export type GroupHeadRecord = RecordOf<typeof groupHeadRecord>;
const groupHeadRecord = defineCompactRecord('head of a group', {
  seq: number,
  lastTime: time,
  /** True if the group was deleted. */
  closed: flag,
  deletions: number,
  memberCount: number,
  /** The highest number that was assigned to a member. */
  lastNumber: number,
  /** Number of changes of members and settings so far. */
  changes: number,
  /** Number of the last message that mentions a member; 0: none. */
  lastMention: number,
  /** Senders of the last messages, which don't fill a row yet (sender-blocks.ts). */
  senders: bytes,
  /** Number of messages with open reports. If it is above 0, a ReportedRecord lists them. */
  reports: since(2, number, 0),
  /** Increases with each activity in a thread; 0: the group has never had one. */
  threadTurn: since(3, number, 0),
  /** Forwarded operations with a lower epoch are not applied (src/chat/writer/forwarding/fence.ts). */
  epoch: since(4, number, 0),
  /** A message has mentioned a team. Only 0.6.0 reads this, to choose the version of an export. */
  hasTeams: optionalSince(5, flag),
});

/** Partition conversation: a present or former member of a group. The key has the folded username. */
export type MemberRecord = RecordOf<typeof memberRecord>;
const memberRecord = defineRecord('member', {
  accountId: text,
  username: text,
  /** Refers to the person in messages. From 1, never reused. */
  number,
  /** Kept when a member leaves, lost when a member is removed. */
  role: oneOf('owner', 'moderator', 'member'),
  state: oneOf('in', 'left', 'removed', 'banned'),
  /** The turn of the user's entry at the last change of membership. */
  turn: number,
  /**
   * Number of the message about the member's last joining. Unread messages come after it; 0: the person was
   * never a member.
   */
  since: number,
  readable: isRanges,
  /** Messages of earlier memberships that the person had read. Only groups with read receipts keep them. */
  readBefore: since(2, isRanges, []),
});

/** The last message that a member has read. The message about the joining is unread at first. */
export function readIn(
  entry: Pick<GroupEntryRecord, 'readSeq'>,
  { since }: Pick<MemberRecord, 'since'>,
): number {
  return Math.max(entry.readSeq, since - 1);
}

/** Partition conversation: the person behind a number. `username` is empty if the account was deleted. */
export type PersonRecord = RecordOf<typeof personRecord>;
const personRecord = defineRecord('person', { accountId: text, username: text });

/** Partition conversation: an invitation link to a group. */
export type InvitationRecord = RecordOf<typeof invitationRecord>;
const invitationRecord = defineRecord('invitation', {
  /**
   * Number of the member who created it. It works as long as this member can add people. If the member has
   * left, the role at that time counts.
   */
  creator: number,
  createTime: time,
  expireTime: time,
  /** 0: no limit. */
  maxUses: number,
  uses: number,
  /** Which older messages it makes readable, in addition to those that every newcomer may read. */
  readable: isRanges,
});

/** Partition conversation: marks a message that mentions a member. `sender`: the author's number. */
export type MentionRecord = RecordOf<typeof mentionRecord>;
const mentionRecord = defineRecord('mention', {
  sender: number,
  /** The mentioned numbers, instead of the one in the key (message-log/mention-rows.ts). */
  members: optionalSince(2, listOf(number)),
  /** With `members`: those whom the edit that wrote the row has added. */
  added: optionalSince(2, listOf(number)),
});

/**
 * Partition handle: a reservation. The handle belongs to the group only if the group's record names it too.
 */
const handleRecord = defineRecord('handle', { groupId: text, time });

export const groupTables = {
  groupEntry: defineTable({
    key: keyIn.user<[groupId: string]>('g'),
    record: groupEntryRecord,
    export: 'custom',
  }),
  group: defineTable({ key: keyIn.conversation('g'), record: groupRecord }),
  groupHead: defineTable({ key: keyIn.conversation('hg'), record: groupHeadRecord }),
  member: defineTable({ key: keyIn.conversation<[folded: string]>('p'), record: memberRecord }),
  person: defineTable({ key: keyIn.conversation<[number: number]>('n'), record: personRecord }),
  senders: defineTable({
    key: keyIn.conversation<[block: number]>('s'),
    record: defineRecord('senders', { senders: bytes }),
  }),
  mention: defineTable({
    key: keyIn.conversation<[number: number, seq: number]>('x'),
    record: mentionRecord,
    backup: 'lasting',
  }),
  invitation: defineTable({ key: keyIn.conversation<[id: string]>('v'), record: invitationRecord }),
  handle: defineTable({ key: keyAs<[folded: string]>(partitions.handle), record: handleRecord }),
};
