import type { GroupPermission, MemberRole, NotificationLevel, Section, Time } from '../context/types.js';
import { keyAs, keyIn, partitions } from './partitions.js';
import type { Readable } from './readable-ranges.js';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since } from './record.js';
import type { Senders } from './sender-blocks.js';
import { defineTable } from './table.js';

const { text, number, bytes, flag, listOf, oneOf } = kinds;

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
export type GroupEntryRecord = {
  readonly readSeq: number;
  /** '': the default. */
  readonly notifications: NotificationLevel | '';
  /** When the setting returns to the default; 0: never. */
  readonly notificationsUntil: Time;
  /** Highest number of a message that the user has deleted for itself; 0: none. */
  readonly lastHidden: number;
  /** False if the user has left. */
  readonly joined: boolean;
  /**
   * Increases each time the user joins. A delayed mark of an earlier departure has a lower turn and is
   * ignored.
   */
  readonly turn: number;
  /** Whether the user has marked the group as unread. */
  readonly marked: UnreadMark;
  /** Number of the last message at the time of the mark. */
  readonly markedAt: number;
  /** Answers up to this number are read in all threads: a client without threads has shown them. */
  readonly answersRead: number;
  /**
   * A `threadTurn` of the group, and the roots of the followed threads that may have had unread answers then. Other
   * threads can only have some after later activity (threads/thread-scans.ts).
   */
  readonly threadsChecked: number;
  readonly threadsOpen: readonly number[];
  /** Where the group is in the user's list, and since when; 0: it was never moved. */
  readonly section: Section;
  readonly sectionTime: Time;
  /** The first message that is marked as unread, or 0, and the number of such marks. Undefined before the first. */
  readonly unreadFrom?: number | undefined;
  readonly markVersion?: number | undefined;
};

/** Partition conversation: a group's settings. */
export type GroupRecord = {
  readonly title: string;
  readonly topic: string;
  /** As typed, without '#'; '': none. */
  readonly handle: string;
  readonly createTime: Time;
  readonly join: 'open' | 'invited';
  readonly history: 'all' | 'sinceJoining';
  readonly posting: GroupPermission;
  readonly adding: GroupPermission;
  /** Numbers of the members with these roles, in the order of their appointment. */
  readonly owners: readonly number[];
  readonly moderators: readonly number[];
  /** Which older messages newcomers may read: those sent while `history` was 'all'. */
  readonly newcomers: Readable;
  /** Number of the first message with read receipts; 0: there are none. */
  readonly readersFrom: number;
  /** Number of the first message whose read receipts include people who hide what they read; 0: none. */
  readonly allReadersFrom: number;
  /** Days after which messages are deleted, if the service has no shorter limit; 0: the service's limit. */
  readonly retentionDays: number;
  /** An administrator of the service has set `retentionDays`, and owners can't change it. */
  readonly retentionFixed: boolean;
  /** Id of a file; '': none. */
  readonly picture: string;
  /** Every new message outside threads gets a title. */
  readonly topics: boolean;
  /** Members of the service may read `newcomers` before joining. Only in open groups. */
  readonly preview: boolean;
  /** An administrator has archived the group. */
  readonly readOnly: boolean;
  /** The group was imported as a public archive, so `preview` applies although it is archived. Reopening ends this. */
  readonly archivePreview: boolean;
};

/** Partition conversation: the head of a group. Every commit to the group checks and rewrites it. */
export type GroupHeadRecord = {
  readonly seq: number;
  readonly lastTime: Time;
  /** True if the group was deleted. */
  readonly closed: boolean;
  readonly deletions: number;
  readonly memberCount: number;
  /** The highest number that was assigned to a member. */
  readonly lastNumber: number;
  /** Number of changes of members and settings so far. */
  readonly changes: number;
  /** Number of the last message that mentions a member; 0: none. */
  readonly lastMention: number;
  /** Senders of the last messages, which don't fill a row yet (sender-blocks.ts). */
  readonly senders: Senders;
  /** Number of messages with open reports. If it is above 0, a ReportedRecord lists them. */
  readonly reports: number;
  /** Increases with each activity in a thread; 0: the group has never had one. */
  readonly threadTurn: number;
  /** Forwarded operations with a lower epoch are not applied (src/chat/writer/forwarding/fence.ts). */
  readonly epoch: number;
  /** A message has mentioned a team. Only 0.6.0 reads this, to choose the version of an export. */
  readonly hasTeams?: boolean | undefined;
};

/** Partition conversation: a present or former member of a group. The key has the folded username. */
export type MemberRecord = {
  readonly accountId: string;
  readonly username: string;
  /** Refers to the person in messages. From 1, never reused. */
  readonly number: number;
  /** Kept when a member leaves, lost when a member is removed. */
  readonly role: MemberRole;
  readonly state: 'in' | 'left' | 'removed' | 'banned';
  /** The turn of the user's entry at the last change of membership. */
  readonly turn: number;
  /**
   * Number of the message about the member's last joining. Unread messages come after it; 0: the person was
   * never a member.
   */
  readonly since: number;
  readonly readable: Readable;
  /** Messages of earlier memberships that the person had read. Only groups with read receipts keep them. */
  readonly readBefore: Readable;
};

/** The last message that a member has read. The message about the joining is unread at first. */
export function readIn(
  entry: Pick<GroupEntryRecord, 'readSeq'>,
  { since }: Pick<MemberRecord, 'since'>,
): number {
  return Math.max(entry.readSeq, since - 1);
}

/** Partition conversation: the person behind a number. `username` is empty if the account was deleted. */
export type PersonRecord = { readonly accountId: string; readonly username: string };

/** Partition conversation: an invitation link to a group. */
export type InvitationRecord = {
  /**
   * Number of the member who created it. It works as long as this member can add people. If the member has
   * left, the role at that time counts.
   */
  readonly creator: number;
  readonly createTime: Time;
  readonly expireTime: Time;
  /** 0: no limit. */
  readonly maxUses: number;
  readonly uses: number;
  /** Which older messages it makes readable, in addition to those that every newcomer may read. */
  readonly readable: Readable;
};

/** Partition conversation: marks a message that mentions a member. `sender`: the author's number. */
export type MentionRecord = {
  readonly sender: number;
  /** The mentioned numbers, instead of the one in the key (message-log/mention-rows.ts). */
  readonly members?: readonly number[] | undefined;
  /** With `members`: those whom the edit that wrote the row has added. */
  readonly added?: readonly number[] | undefined;
};

/**
 * Partition handle: a reservation. The handle belongs to the group only if the group's record names it too.
 */
export type HandleRecord = { readonly groupId: string; readonly time: Time };

export const groupTables = {
  groupEntry: defineTable({
    key: keyIn.user<[groupId: string]>('g'),
    record: defineCompactRecord<GroupEntryRecord>('entry of a group', {
      readSeq: number,
      notifications: oneOf('', 'all', 'mentions', 'none'),
      notificationsUntil: number,
      lastHidden: number,
      joined: flag,
      turn: number,
      marked: since(2, oneOf('', 'unread', 'ended'), ''),
      markedAt: since(2, number, 0),
      answersRead: since(3, number, 0),
      threadsChecked: since(3, number, 0),
      threadsOpen: since(3, listOf(number), []),
      section: since(4, oneOf('main', 'pinned', 'archive'), 'main'),
      sectionTime: since(4, number, 0),
      unreadFrom: optionalSince(5, number, 0),
      markVersion: optionalSince(5, number, 0),
    }),
    export: 'custom',
  }),
  group: defineTable({
    key: keyIn.conversation('g'),
    record: defineRecord<GroupRecord>('group', {
      title: text,
      topic: text,
      handle: text,
      createTime: number,
      join: oneOf('open', 'invited'),
      history: oneOf('all', 'sinceJoining'),
      posting: oneOf('all', 'moderators'),
      adding: oneOf('all', 'moderators'),
      owners: listOf(number),
      moderators: listOf(number),
      newcomers: listOf(number),
      readersFrom: since(2, number, 0),
      allReadersFrom: since(2, number, 0),
      retentionDays: since(3, number, 0),
      retentionFixed: since(3, flag, false),
      picture: since(3, text, ''),
      topics: since(4, flag, false),
      preview: since(5, flag, false),
      readOnly: since(5, flag, false),
      archivePreview: since(6, flag, false),
    }),
  }),
  groupHead: defineTable({
    key: keyIn.conversation('hg'),
    record: defineCompactRecord<GroupHeadRecord>('head of a group', {
      seq: number,
      lastTime: number,
      closed: flag,
      deletions: number,
      memberCount: number,
      lastNumber: number,
      changes: number,
      lastMention: number,
      senders: bytes,
      reports: since(2, number, 0),
      threadTurn: since(3, number, 0),
      epoch: since(4, number, 0),
      hasTeams: optionalSince(5, flag),
    }),
  }),
  member: defineTable({
    key: keyIn.conversation<[folded: string]>('p'),
    record: defineRecord<MemberRecord>('member', {
      accountId: text,
      username: text,
      number,
      role: oneOf('owner', 'moderator', 'member'),
      state: oneOf('in', 'left', 'removed', 'banned'),
      turn: number,
      since: number,
      readable: listOf(number),
      readBefore: since(2, listOf(number), []),
    }),
  }),
  person: defineTable({
    key: keyIn.conversation<[number: number]>('n'),
    record: defineRecord<PersonRecord>('person', { accountId: text, username: text }),
  }),
  senders: defineTable({
    key: keyIn.conversation<[block: number]>('s'),
    record: defineRecord<{ readonly senders: Senders }>('senders', { senders: bytes }),
  }),
  mention: defineTable({
    key: keyIn.conversation<[number: number, seq: number]>('x'),
    record: defineRecord<MentionRecord>('mention', {
      sender: number,
      members: optionalSince(2, listOf(number)),
      added: optionalSince(2, listOf(number)),
    }),
    backup: 'lasting',
  }),
  invitation: defineTable({
    key: keyIn.conversation<[id: string]>('v'),
    record: defineRecord<InvitationRecord>('invitation', {
      creator: number,
      createTime: number,
      expireTime: number,
      maxUses: number,
      uses: number,
      readable: listOf(number),
    }),
  }),
  handle: defineTable({
    key: keyAs<[folded: string]>(partitions.handle),
    record: defineRecord<HandleRecord>('handle', { groupId: text, time: number }),
  }),
};
