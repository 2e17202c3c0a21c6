import type { ServiceSettings, Suspension } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, optionalSince, since, type RecordOf } from './record.js';
import { defineTable } from './table.js';

const { text, number, time, flag, listOf, oneOf } = kinds;

/**
 * The owners and administrators of the service, as parallel lists. All other accounts are members or guests,
 * which is stored in the account.
 */
export type StaffRecord = RecordOf<typeof staffRecord>;
const staffRecord = defineRecord('staff', {
  accountIds: listOf(text),
  usernames: listOf(text),
  roles: listOf(oneOf('owner', 'administrator')),
});

/** The permission to put new accounts into a group. */
export type Admission = {
  readonly groupId: string;
  /** The permission lasts while this account owns the group. '': while the group is open. */
  readonly sponsorId: string;
};

export function isAdmission(value: unknown): value is Admission {
  if (typeof value !== 'object' || value === null) return false;
  return 'groupId' in value && text(value.groupId) && 'sponsorId' in value && text(value.sponsorId);
}

/** An invitation to the service. The key has the hash of its code. */
export type ServiceInvitationRecord = RecordOf<typeof serviceInvitationRecord>;
const serviceInvitationRecord = defineRecord('invitation to the service', {
  creator: text,
  createTime: time,
  expireTime: time,
  maxUses: number,
  uses: number,
  role: oneOf('owner', 'administrator', 'member', 'guest'),
  /** Works only while the service has no owner. */
  first: flag,
  groups: optionalSince(2, listOf(isAdmission)),
});

/** Legal holds on accounts and groups, as parallel lists. */
export type HoldsRecord = RecordOf<typeof holdsRecord>;
const holdsRecord = defineRecord('legal holds', {
  ids: listOf(text),
  names: listOf(text),
  times: listOf(time),
  /** The hold has ended, and the texts kept for it are being erased. */
  ending: listOf(flag),
});

/** Milliseconds for which a link works: for a forgotten password, and for the first password of a new account. */
export const resetLife = { usual: 3_600_000, first: 7 * 86_400_000 } as const;

/** A link for choosing a new password. The key has the account id. */
export type ResetRecord = RecordOf<typeof resetRecord>;
const resetRecord = defineRecord('reset of a password', {
  /** Hash of the code. */
  secret: text,
  username: text,
  expireTime: time,
});

/** The head of the audit log. */
export type LogHeadRecord = RecordOf<typeof logHeadRecord>;
const logHeadRecord = defineRecord('end of the audit log', {
  /** Number of the last entry. */
  last: number,
  lastTime: time,
});

/** An entry of the audit log. It never contains message texts or secrets. */
export type LogRecord = RecordOf<typeof log>;
const log = defineRecord('entry of the audit log', {
  time,
  /** 'operator': a person with access to a server's data folder. 'nobody': a person who is not logged in. */
  by: oneOf('account', 'operator', 'nobody'),
  actorId: text,
  /** A username. For an operator: the login name on the server's machine, which is not verified. */
  actor: text,
  address: text,
  action: text,
  subjectId: text,
  /** The account, group or message that was affected. */
  subject: text,
  before: text,
  after: text,
  /** How many times it happened, if one entry stands for several events. */
  count: number,
});

/** `open` is also the stored form of `local`. `SettingsStore` tells them apart. */
export type SettingsRecord = ServiceSettings & { readonly registration: 'open' | 'invited' | 'closed' };

export const serviceTables = {
  staff: defineTable({ key: keyIn.service('r'), record: staffRecord }),
  suspension: defineTable({
    key: keyIn.service<[accountId: string]>('u'),
    record: defineRecord<Suspension>('suspension', {
      provider: text,
      cause: oneOf('token_refused', 'logout', 'not_admitted'),
      createTime: number,
    }),
  }),
  holds: defineTable({ key: keyIn.service('l'), record: holdsRecord }),
  settings: defineTable({
    key: keyIn.service('p'),
    record: defineRecord<SettingsRecord>('settings', {
      registration: oneOf('open', 'invited', 'closed'),
      invitationDays: number,
      invitationUses: number,
      logDays: number,
      secondFactor: since(2, oneOf('optional', 'administrators', 'everybody'), 'optional'),
      secondFactorTime: since(2, number, 0),
    }),
  }),
  serviceInvitation: defineTable({ key: keyIn.service<[id: string]>('v'), record: serviceInvitationRecord }),
  reset: defineTable({ key: keyIn.service<[accountId: string]>('w'), record: resetRecord }),
  logHead: defineTable({ key: keyIn.service('h'), record: logHeadRecord }),
  log: defineTable({
    key: keyIn.service<[number: number]>('a'),
    record: log,
    backup: 'lasting',
  }),
  /** Apart, so that many sign-ins can't displace other entries. Both tables share one sequence of numbers. */
  signInLog: defineTable({
    key: keyIn.service<[number: number]>('i'),
    record: log,
    backup: 'lasting',
  }),
};
