import type { ServiceRole, ServiceSettings, Suspension, Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, optionalSince, since } from './record.js';
import { defineTable } from './table.js';

const { text, number, flag, listOf, oneOf } = kinds;

/**
 * The owners and administrators of the service, as parallel lists. All other accounts are members or guests,
 * which is stored in the account.
 */
export type StaffRecord = {
  readonly accountIds: readonly string[];
  readonly usernames: readonly string[];
  readonly roles: readonly ('owner' | 'administrator')[];
};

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
export type ServiceInvitationRecord = {
  readonly creator: string;
  readonly createTime: Time;
  readonly expireTime: Time;
  readonly maxUses: number;
  readonly uses: number;
  readonly role: ServiceRole;
  /** Works only while the service has no owner. */
  readonly first: boolean;
  readonly groups?: readonly Admission[] | undefined;
};

/** Legal holds on accounts and groups, as parallel lists. */
export type HoldsRecord = {
  readonly ids: readonly string[];
  readonly names: readonly string[];
  readonly times: readonly Time[];
  /** The hold has ended, and the texts kept for it are being erased. */
  readonly ending: readonly boolean[];
};

/** Milliseconds for which a link works: for a forgotten password, and for the first password of a new account. */
export const resetLife = { usual: 3_600_000, first: 7 * 86_400_000 } as const;

/** A link for choosing a new password. The key has the account id. */
export type ResetRecord = {
  /** Hash of the code. */
  readonly secret: string;
  readonly username: string;
  readonly expireTime: Time;
};

/** The head of the audit log. */
export type LogHeadRecord = {
  /** Number of the last entry. */
  readonly last: number;
  readonly lastTime: Time;
};

/** An entry of the audit log. It never contains message texts or secrets. */
export type LogRecord = {
  readonly time: Time;
  /** 'operator': a person with access to a server's data folder. 'nobody': a person who is not logged in. */
  readonly by: 'account' | 'operator' | 'nobody';
  readonly actorId: string;
  /** A username. For an operator: the login name on the server's machine, which is not verified. */
  readonly actor: string;
  readonly address: string;
  readonly action: string;
  readonly subjectId: string;
  /** The account, group or message that was affected. */
  readonly subject: string;
  readonly before: string;
  readonly after: string;
  /** How many times it happened, if one entry stands for several events. */
  readonly count: number;
};

/** `open` is also the stored form of `local`. `SettingsStore` tells them apart. */
export type SettingsRecord = ServiceSettings & { readonly registration: 'open' | 'invited' | 'closed' };

const log = defineRecord<LogRecord>('entry of the audit log', {
  time: number,
  by: oneOf('account', 'operator', 'nobody'),
  actorId: text,
  actor: text,
  address: text,
  action: text,
  subjectId: text,
  subject: text,
  before: text,
  after: text,
  count: number,
});

export const serviceTables = {
  staff: defineTable({
    key: keyIn.service('r'),
    record: defineRecord<StaffRecord>('staff', {
      accountIds: listOf(text),
      usernames: listOf(text),
      roles: listOf(oneOf('owner', 'administrator')),
    }),
  }),
  suspension: defineTable({
    key: keyIn.service<[accountId: string]>('u'),
    record: defineRecord<Suspension>('suspension', {
      provider: text,
      cause: oneOf('token_refused', 'logout', 'not_admitted'),
      createTime: number,
    }),
  }),
  holds: defineTable({
    key: keyIn.service('l'),
    record: defineRecord<HoldsRecord>('legal holds', {
      ids: listOf(text),
      names: listOf(text),
      times: listOf(number),
      ending: listOf(flag),
    }),
  }),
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
  serviceInvitation: defineTable({
    key: keyIn.service<[id: string]>('v'),
    record: defineRecord<ServiceInvitationRecord>('invitation to the service', {
      creator: text,
      createTime: number,
      expireTime: number,
      maxUses: number,
      uses: number,
      role: oneOf('owner', 'administrator', 'member', 'guest'),
      first: flag,
      groups: optionalSince(2, listOf(isAdmission)),
    }),
  }),
  reset: defineTable({
    key: keyIn.service<[accountId: string]>('w'),
    record: defineRecord<ResetRecord>('reset of a password', {
      secret: text,
      username: text,
      expireTime: number,
    }),
  }),
  logHead: defineTable({
    key: keyIn.service('h'),
    record: defineRecord<LogHeadRecord>('end of the audit log', { last: number, lastTime: number }),
  }),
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
