import { defineRecord, kinds, since, type RecordOf } from './record.js';
import { keyAs, keyIn, partitions } from './partitions.js';
import { defineTable } from './table.js';

const { text, time, flag, oneOf } = kinds;

/** The key has the folded username. */
export type AccountRecord = RecordOf<typeof accountRecord>;
const accountRecord = defineRecord('account', {
  id: text,
  username: text,
  passwordHash: text,
  createTime: time,
  /**
   * 'disabled': nobody can log in to the account or find it, but all data stays. 'reserved': the account was
   * deleted, and its name can't be used again; or the name is a team's.
   */
  state: oneOf('active', 'deleting', 'disabled', 'reserved'),
  /** Shown beside the username; '': none. */
  displayName: since(2, text, ''),
  /** A short text about what the user is doing, such as "on call"; '': none. */
  status: since(2, text, ''),
  /** Role in the whole service. */
  role: since(2, oneOf('owner', 'administrator', 'member', 'guest'), 'member'),
  /** The user can read, but not send anything. */
  silenced: since(2, flag, false),
  /** Hide from others whether the user is online, and whether it is typing. */
  hidesPresence: since(2, flag, false),
  hidesTyping: since(2, flag, false),
  /** Hides what the user has read from others, and what they have read from the user. */
  hidesReading: since(3, flag, false),
  /** Id of a file with a picture of the person; '': none. */
  picture: since(3, text, ''),
  /** The job title; '': none. */
  title: since(4, text, ''),
  /** An IANA name; '': none. */
  timeZone: since(4, text, ''),
  /** The user has removed the time zone, so no device fills it in again. */
  hidesTimeZone: since(4, flag, false),
  /** From then on, readers leave out the status; 0: never. */
  statusExpireTime: since(4, time, 0),
});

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
export type ProfileRecord = RecordOf<typeof profileRecord>;
const profileRecord = defineRecord('profile', {
  username: text,
  createTime: time,
  state: oneOf('active', 'deleting', 'disabled'),
});

/**
 * Work on an account or a group that spans partitions. It is stored before the first step and
 * removed after the last, so that another node can complete it.
 */
export type TaskRecord = RecordOf<typeof taskRecord>;
const taskRecord = defineRecord('task', {
  /** The key has the id of the account, or for 'deleteGroup' that of the group. */
  kind: oneOf('delete', 'endSessions', 'deleteGroup'),
  /** Folded username of the account. For 'deleteGroup': that of the owner who deletes the group. */
  folded: text,
  /** For 'endSessions': the session to keep, and the hash of the new password. */
  keepSession: text,
  passwordHash: text,
  /** For 'deleteGroup': account id of the owner who deletes the group. */
  accountId: since(2, text, ''),
  /** For 'delete': nobody else can get the username. */
  keepName: since(2, flag, false),
  /** For 'delete': also deletes the account's messages for everyone. */
  erase: since(2, flag, false),
});

export const accountTables = {
  account: defineTable({ key: keyAs<[folded: string]>(partitions.account), record: accountRecord }),
  profile: defineTable({
    key: keyIn.user('p'),
    record: profileRecord,
    export: 'custom',
  }),
  task: defineTable({ key: keyAs<[accountId: string]>(partitions.task), record: taskRecord }),
};
