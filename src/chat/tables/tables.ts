import { urgentTables } from './urgent-tables.js';
import type { Rewind } from '../../model/rewind.js';
import { botReaches, botScopes } from '../../model/bots.js';
import type { BotReach, BotScope } from '../../model/bots.js';
import { isoTime } from '../context/iso-time.js';
import type {
  ClientKind,
  GroupEvent,
  NotificationLevel,
  Section,
  ServiceRole,
  Time,
} from '../context/types.js';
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
import { defineRecord, kinds } from './record.js';
import { keyAs, keyIn, partitions } from './partitions.js';
import { serviceTables } from './service-tables.js';
import { isStoredContent } from './stored-content.js';
import type { StoredContent } from './stored-content.js';
import { defineTable } from './table.js';
import { isStoredTeamMention, teamTables } from './team-tables.js';
import type { StoredTeamMention } from './team-tables.js';
import { threadTables } from './thread-tables.js';

const { text, number, flag, maybe, listOf, oneOf } = kinds;

/** Partition account: the key has the folded username. */
export type AccountRecord = {
  readonly id: string;
  readonly username: string;
  readonly passwordHash: string;
  readonly createTime: Time;
  /**
   * 'disabled': nobody can log in to the account or find it, but all data stays. 'reserved': the account was
   * deleted, and its name can't be used again; or the name is a team's.
   */
  readonly state: 'active' | 'deleting' | 'disabled' | 'reserved';
  /** Shown beside the username; '': none. */
  readonly displayName: string;
  /** A short text about what the user is doing, such as "on call"; '': none. */
  readonly status: string;
  /** Role in the whole service. */
  readonly role: ServiceRole;
  /** The user can read, but not send anything. */
  readonly silenced: boolean;
  /** Hide from others whether the user is online, and whether it is typing. */
  readonly hidesPresence: boolean;
  readonly hidesTyping: boolean;
  /** Hides what the user has read from others, and what they have read from the user. */
  readonly hidesReading: boolean;
  /** Id of a file with a picture of the person; '': none. */
  readonly picture: string;
};

/** The fields of a new account that nobody has changed. */
export const plainAccount = {
  displayName: '',
  status: '',
  role: 'member',
  silenced: false,
  hidesPresence: false,
  hidesTyping: false,
  hidesReading: false,
  picture: '',
} as const;

/**
 * Partition user. Commits that add to the partition check the revision of this record. So nothing is added to
 * a deleted account. A password change rewrites the record, and so stops concurrent logins with the old
 * password.
 */
export type ProfileRecord = {
  readonly username: string;
  readonly createTime: Time;
  readonly state: 'active' | 'deleting' | 'disabled';
};

/** Partition user: a conversation that the user is in. */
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
};

/** Partition user: the key has the session id. */
export type SessionRecord = {
  readonly deviceName: string;
  readonly createTime: Time;
  readonly expireTime: Time;
  /** Copied from the account, so that a call needs to read only its session. */
  readonly silenced: boolean;
  readonly guest: boolean;
  /** What uses the session; '': unknown. */
  readonly client: ClientKind | '';
  readonly browser: string;
  readonly system: string;
  /** IP address of the last use that was written. */
  readonly address: string;
  /** How `DevicesRecord` calls the device; '': unknown. */
  readonly device: string;
  /** The account was not used on this device before, and its owner has not confirmed it yet. */
  readonly isNew: boolean;
  /** The session is a bot's token, which permits this. Missing or '': it is a person's. */
  readonly scope?: BotScope | '';
  readonly reach?: BotReach;
  /** Since schema 6: opened while the person's provider was down. Never renewed. */
  readonly breakGlass?: boolean | undefined;
  /** Since schema 6: see BotToken. */
  readonly urgentAlerts?: boolean | undefined;
  /** Since schema 7: see BotToken. */
  readonly urgent?: boolean | undefined;
};

/** Partition user: the devices on which the account was used, as parallel lists (src/chat/auth/sessions/known-devices.ts). */
export type DevicesRecord = {
  /** Hashes. */
  readonly devices: readonly string[];
  /** Last logins. */
  readonly times: readonly Time[];
  /** When the account's devices were last told of a login by a program. */
  readonly programTime: Time;
};

/** Partition user: the origins of recent login attempts, as parallel lists (src/chat/auth/passwords/login-delays.ts). */
export type LoginsRecord = {
  readonly names: readonly string[];
  readonly known: readonly boolean[];
  readonly failures: readonly number[];
  readonly times: readonly Time[];
  readonly strangersDue: Time;
};

/** Partition user: marks a message that the user has deleted for itself. `own`: the user sent it. */
export type HiddenRecord = { readonly own: boolean };

/** Partition conversation: the members of a direct conversation, in the order of `directMembers`. */
export type InfoRecord = {
  readonly memberIds: readonly string[];
  /** Empty for a deleted account. */
  readonly memberNames: readonly string[];
  readonly memberDeleted: readonly boolean[];
};

/** Partition conversation: the head of a direct conversation. Every commit to the log checks its revision. */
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
};

/** Partition conversation: a message. */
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
  /** In a group: number of the first message of the thread in which this one is an answer; 0: none. */
  readonly thread: number;
  /** The answer is shown in the conversation too. */
  readonly alsoToGroup: boolean;
  /** Of the thread that this message begins; '': none. */
  readonly title: string;
  /** Since schema 6. Use `contentIn`: a poll or a call can also be stored as its text alone. */
  readonly content?: StoredContent | undefined;
  /** Since schema 6: the mentioned teams, if any. Their members are in `mentions`, too. */
  readonly teams?: readonly StoredTeamMention[] | undefined;
};

/**
 * Partition task: work on an account or a group that spans partitions. It is stored before the first step and
 * removed after the last, so that another node can complete it.
 */
export type TaskRecord = {
  /** The key has the id of the account, or for 'deleteGroup' that of the group. */
  readonly kind: 'delete' | 'endSessions' | 'deleteGroup';
  /** Folded username of the account. For 'deleteGroup': that of the owner who deletes the group. */
  readonly folded: string;
  /** For 'endSessions': the session to keep, and the hash of the new password. */
  readonly keepSession: string;
  readonly passwordHash: string;
  /** For 'deleteGroup': account id of the owner who deletes the group. */
  readonly accountId: string;
  /** For 'delete': nobody else can get the username. */
  readonly keepName: boolean;
  /** For 'delete': also deletes the account's messages for everyone. */
  readonly erase: boolean;
};

/** One record for the whole service: the last import that was started (docs/api/export-format.md). */
export type ImportRecord = {
  /** SHA-256 of the file, as given in its last line. */
  readonly file: string;
  /** Identifies the process that runs the import. Another process takes over by writing its own id. */
  readonly run: string;
  /** Number of the last line that is stored. */
  readonly line: number;
  readonly state: 'unfinished' | 'done';
};

const session = defineRecord<SessionRecord>(
  'session',
  8,
  {
    ...{ deviceName: text, createTime: number, expireTime: number, silenced: flag, guest: flag },
    client: oneOf('', 'browser', 'command-line', 'terminal', 'program'),
    ...{ browser: text, system: text, address: text, device: text, isNew: flag },
    scope: oneOf('', ...botScopes),
    breakGlass: flag,
    urgentAlerts: flag,
    reach: oneOf(...botReaches),
    urgent: flag,
  },
  {
    silenced: { since: 2, before: false },
    guest: { since: 2, before: false },
    client: { since: 3, before: '' },
    browser: { since: 3, before: '' },
    system: { since: 3, before: '' },
    address: { since: 3, before: '' },
    device: { since: 3, before: '' },
    isNew: { since: 3, before: false },
    scope: { since: 4, before: '' },
    breakGlass: { since: 5, before: undefined },
    urgentAlerts: { since: 6, before: undefined },
    reach: { since: 7, before: undefined },
    urgent: { since: 8, before: undefined },
  },
);

/** Each version also needs the optional fields of those before it. */
function encodeSession(record: SessionRecord): Uint8Array {
  if (record.urgent)
    return session.encode(
      { ...record, breakGlass: false, urgentAlerts: true, reach: record.reach ?? 'home' },
      8,
    );
  if (record.reach === 'all')
    return session.encode({ ...record, breakGlass: false, urgentAlerts: record.urgentAlerts ?? false }, 7);
  if (record.urgentAlerts) return session.encode({ ...record, breakGlass: false }, 6);
  if (record.breakGlass) return session.encode({ ...record, scope: '' }, 5);
  if (record.scope) return session.encode(record, 4);
  const isKnown = record.client !== '' || record.address !== '';
  return session.encode(record, isKnown ? 3 : record.silenced || record.guest ? 2 : 1);
}

export const tables = {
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
  ...urgentTables,
  ...policyTables,
  account: defineTable({
    key: keyAs<[folded: string]>(partitions.account),
    record: defineRecord<AccountRecord>(
      'account',
      3,
      {
        id: text,
        username: text,
        passwordHash: text,
        createTime: number,
        state: oneOf('active', 'deleting', 'disabled', 'reserved'),
        displayName: text,
        status: text,
        role: oneOf('owner', 'administrator', 'member', 'guest'),
        silenced: flag,
        hidesPresence: flag,
        hidesTyping: flag,
        hidesReading: flag,
        picture: text,
      },
      {
        displayName: { since: 2, before: '' },
        status: { since: 2, before: '' },
        role: { since: 2, before: 'member' },
        silenced: { since: 2, before: false },
        hidesPresence: { since: 2, before: false },
        hidesTyping: { since: 2, before: false },
        hidesReading: { since: 3, before: false },
        picture: { since: 3, before: '' },
      },
      (account) => {
        const fields = Object.keys(plainAccount) as (keyof typeof plainAccount)[];
        const isPlain = fields.every((field) => account[field] === plainAccount[field]);
        return isPlain && (account.state === 'active' || account.state === 'deleting') ? 1 : 3;
      },
    ),
  }),
  profile: defineTable({
    key: keyIn.user('p'),
    record: defineRecord<ProfileRecord>('profile', 1, {
      username: text,
      createTime: number,
      state: oneOf('active', 'deleting', 'disabled'),
    }),
    export: 'custom',
  }),
  entry: defineTable({
    key: keyIn.user<[conversationId: string]>('c'),
    record: defineRecord<EntryRecord>(
      'entry',
      5,
      {
        readSeq: number,
        readOthers: number,
        hiddenUnread: number,
        notifications: oneOf('', 'all', 'mentions', 'none'),
        notificationsUntil: number,
        marked: oneOf('', 'unread', 'ended'),
        markedAt: number,
        section: oneOf('main', 'pinned', 'archive'),
        sectionTime: number,
        unreadFrom: number,
        markVersion: number,
      },
      {
        notifications: { since: 2, before: '' },
        notificationsUntil: { since: 2, before: 0 },
        marked: { since: 3, before: '' },
        markedAt: { since: 3, before: 0 },
        section: { since: 4, before: 'main' },
        sectionTime: { since: 4, before: 0 },
        unreadFrom: { since: 5, before: undefined },
        markVersion: { since: 5, before: undefined },
      },
      (entry) => {
        if (entry.markVersion) return 5;
        if (entry.sectionTime > 0) return 4;
        if (entry.marked !== '') return 3;
        return entry.notifications === '' && entry.notificationsUntil === 0 ? 1 : 2;
      },
    ),
    export: 'custom',
  }),
  session: defineTable({
    key: keyIn.user<[sessionId: string]>('s'),
    record: { ...session, encode: encodeSession },
    backup: 'last',
    // Only the tokens of bots.
    export: 'custom',
    accountExport: {
      position: 10,
      lines: ({ record: { deviceName, client, browser, system, address, createTime, expireTime } }) => [
        {
          ...{ type: 'session', device_name: deviceName, client, browser, system, address },
          ...{ create_time: isoTime(createTime), expire_time: isoTime(expireTime) },
        },
      ],
    },
  }),
  devices: defineTable({
    key: keyIn.user('sd'),
    record: defineRecord<DevicesRecord>('devices', 1, {
      ...{ devices: listOf(text), times: listOf(number), programTime: number },
    }),
    changeEvent: 'devices',
    export: false,
  }),
  logins: defineTable({
    key: keyIn.user('l'),
    record: defineRecord<LoginsRecord>('logins', 1, {
      names: listOf(text),
      known: listOf(flag),
      failures: listOf(number),
      times: listOf(number),
      strangersDue: number,
    }),
    export: false,
  }),
  hidden: defineTable({
    key: keyIn.user<[conversationId: string, seq: number]>('h'),
    record: defineRecord<HiddenRecord>('hidden mark', 1, { own: flag }),
    backup: 'lasting',
    export: 'custom',
  }),
  info: defineTable({
    key: keyIn.conversation('i'),
    record: defineRecord<InfoRecord>('conversation', 1, {
      memberIds: listOf(text),
      memberNames: listOf(text),
      memberDeleted: listOf(flag),
    }),
    backup: 'lasting',
  }),
  head: defineTable({
    key: keyIn.conversation('h'),
    record: defineRecord<HeadRecord>(
      'head',
      3,
      {
        seq: number,
        lastTime: number,
        closed: flag,
        counts: listOf(number),
        deletions: number,
        blockers: listOf(text),
        readable: listOf(listOf(number)),
        epoch: number,
      },
      {
        blockers: { since: 2, before: [] },
        readable: { since: 2, before: [] },
        epoch: { since: 3, before: 0 },
      },
      (head) => {
        if (head.epoch > 0) return 3;
        return head.blockers.length === 0 ? 1 : 2;
      },
    ),
  }),
  message: defineTable({
    key: keyIn.conversation<[seq: number]>('m'),
    record: defineRecord<MessageRecord>(
      'message',
      6,
      {
        sender: number,
        ordinal: number,
        createTime: number,
        clientMessageId: text,
        text: maybe(text),
        appended: maybe(number),
        mentions: listOf(number),
        event: oneOf(
          '',
          'created',
          'joined',
          'left',
          'added',
          'removed',
          'title',
          'topic',
          'settings',
          'role',
        ),
        subjects: listOf(number),
        replyTo: number,
        answered: number,
        forwardedFrom: maybe(text),
        editTime: number,
        files: listOf(isAttachedFile),
        thread: number,
        alsoToGroup: flag,
        title: text,
        content: (value): value is StoredContent | undefined => value === undefined || isStoredContent(value),
        teams: listOf(isStoredTeamMention),
      },
      {
        mentions: { since: 2, before: [] },
        event: { since: 2, before: '' },
        subjects: { since: 2, before: [] },
        replyTo: { since: 3, before: 0 },
        answered: { since: 3, before: 0 },
        forwardedFrom: { since: 3, before: null },
        editTime: { since: 3, before: 0 },
        files: { since: 3, before: [] },
        thread: { since: 4, before: 0 },
        alsoToGroup: { since: 4, before: false },
        title: { since: 4, before: '' },
        content: { since: 5, before: undefined },
        teams: { since: 6, before: undefined },
      },
    ),
    backup: 'lasting',
  }),
  task: defineTable({
    key: keyAs<[accountId: string]>(partitions.task),
    record: defineRecord<TaskRecord>(
      'task',
      2,
      {
        kind: oneOf('delete', 'endSessions', 'deleteGroup'),
        folded: text,
        keepSession: text,
        passwordHash: text,
        accountId: text,
        keepName: flag,
        erase: flag,
      },
      {
        accountId: { since: 2, before: '' },
        keepName: { since: 2, before: false },
        erase: { since: 2, before: false },
      },
      ({ accountId, keepName, erase }) => (accountId === '' && !keepName && !erase ? 1 : 2),
    ),
  }),
  importMarker: defineTable({
    key: keyIn.store('import'),
    record: defineRecord<ImportRecord>('import marker', 1, {
      file: text,
      run: text,
      line: number,
      state: oneOf('unfinished', 'done'),
    }),
  }),
  /** `GroupOwners.catchUp` is done. */
  ownersProvided: defineTable({
    key: keyIn.store('owners'),
    record: defineRecord<{ readonly time: number }>('mark of provided owners', 1, { time: number }),
  }),
  /** Signs the links of files. */
  linkSecret: defineTable({
    key: keyIn.store('links'),
    record: defineRecord<{ readonly secret: Uint8Array }>('secret of links', 1, { secret: kinds.bytes }),
  }),
  /** The public half of a key that signs tokens (src/chat/auth/secrets/signed-tokens.ts). */
  signingKey: defineTable({
    key: keyIn.store<[id: string]>('signers'),
    record: defineRecord<{ readonly publicKey: Uint8Array; readonly expireTime: Time }>('signing key', 1, {
      publicKey: kinds.bytes,
      expireTime: number,
    }),
  }),
  backupSecret: defineTable({
    key: keyIn.store('fingerprints'),
    record: defineRecord<{ readonly secret: Uint8Array }>('secret of backups', 1, {
      secret: kinds.bytes,
    }),
  }),
  /** The last request to yield. Only its change in the feed counts (forwarding/writer-coordinator.ts). */
  yieldRequest: defineTable({
    key: keyIn.store('yield'),
    record: defineRecord<{
      readonly conversationId: string;
      readonly node: string;
      readonly milliseconds: number;
    }>('request to yield', 1, { conversationId: text, node: text, milliseconds: number }),
  }),
  schema: defineTable({
    key: keyIn.store('schema'),
    record: defineRecord<{ readonly version: number }>('schema', 1, { version: number }),
  }),
  rewind: defineTable({
    key: keyIn.store('rewind'),
    record: defineRecord<Rewind>('rewind', 1, { keptUntil: number, reopenedAt: number, generation: number }),
  }),
  incarnation: defineTable({
    key: keyIn.store('incarnation'),
    record: defineRecord<{ readonly id: string }>('incarnation', 1, { id: text }),
  }),
};
