import type { ServiceRole, Time } from '../context/types.js';
import { defineRecord, kinds, since } from './record.js';
import { keyAs, keyIn, partitions } from './partitions.js';
import { defineTable } from './table.js';

const { text, number, flag, oneOf } = kinds;

/** The key has the folded username. */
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
  /** The job title; '': none. */
  readonly title: string;
  /** An IANA name; '': none. */
  readonly timeZone: string;
  /** The user has removed the time zone, so no device fills it in again. */
  readonly hidesTimeZone: boolean;
  /** From then on, readers leave out the status; 0: never. */
  readonly statusExpireTime: Time;
};

/** These fields until somebody sets them. */
export const noProfileDetails = {
  title: '',
  timeZone: '',
  hidesTimeZone: false,
  statusExpireTime: 0,
} as const;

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
  ...noProfileDetails,
} as const;

/**
 * Commits that add to the partition check the revision of this record. So nothing is added to
 * a deleted account. A password change rewrites the record, and so stops concurrent logins with the old
 * password.
 */
export type ProfileRecord = {
  readonly username: string;
  readonly createTime: Time;
  readonly state: 'active' | 'deleting' | 'disabled';
};

/**
 * Work on an account or a group that spans partitions. It is stored before the first step and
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

export const accountTables = {
  account: defineTable({
    key: keyAs<[folded: string]>(partitions.account),
    record: defineRecord<AccountRecord>('account', {
      id: text,
      username: text,
      passwordHash: text,
      createTime: number,
      state: oneOf('active', 'deleting', 'disabled', 'reserved'),
      displayName: since(2, text, ''),
      status: since(2, text, ''),
      role: since(2, oneOf('owner', 'administrator', 'member', 'guest'), 'member'),
      silenced: since(2, flag, false),
      hidesPresence: since(2, flag, false),
      hidesTyping: since(2, flag, false),
      hidesReading: since(3, flag, false),
      picture: since(3, text, ''),
      title: since(4, text, ''),
      timeZone: since(4, text, ''),
      hidesTimeZone: since(4, flag, false),
      statusExpireTime: since(4, number, 0),
    }),
  }),
  profile: defineTable({
    key: keyIn.user('p'),
    record: defineRecord<ProfileRecord>('profile', {
      username: text,
      createTime: number,
      state: oneOf('active', 'deleting', 'disabled'),
    }),
    export: 'custom',
  }),
  task: defineTable({
    key: keyAs<[accountId: string]>(partitions.task),
    record: defineRecord<TaskRecord>('task', {
      kind: oneOf('delete', 'endSessions', 'deleteGroup'),
      folded: text,
      keepSession: text,
      passwordHash: text,
      accountId: since(2, text, ''),
      keepName: since(2, flag, false),
      erase: since(2, flag, false),
    }),
  }),
};
