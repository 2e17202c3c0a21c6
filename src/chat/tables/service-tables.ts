import type { Layout } from '../../model/layout.js';
import type { ServiceRole, ServiceSettings, Suspension, Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

const { text, number, flag, maybe, listOf, oneOf } = kinds;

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

function isAdmission(value: unknown): value is Admission {
  if (typeof value !== 'object' || value === null) return false;
  return 'groupId' in value && text(value.groupId) && 'sponsorId' in value && text(value.sponsorId);
}

/** Since schema 6. */
export type SetupRecord = {
  /** '': none. */
  readonly name: string;
  readonly defaultLayout: Layout;
  readonly defaultGroups: readonly Admission[];
};

/**
 * A decision about an account that is being carried out. The key has the folded username. The commit that
 * makes the decision stores the order, and the node that completes it removes it.
 */
export type OrderRecord = {
  readonly kind: 'create' | 'change' | 'delete' | 'release';
  readonly accountId: string;
  readonly username: string;
  /** For a new account. */
  readonly createTime: Time;
  /** '': keeps the password; a new account gets none yet. */
  readonly passwordHash: string;
  readonly state: '' | 'active' | 'disabled';
  readonly role: '' | 'member' | 'guest';
  /** null: unchanged. */
  readonly silenced: boolean | null;
  readonly endSessions: boolean;
  /** For a deletion: reserves the username until an administrator releases it. */
  readonly keepName: boolean;
  /** For a deletion: also deletes the account's messages for everyone. */
  readonly erase: boolean;
  /** For a new account: id of the invitation. Its use is released if the username was taken. */
  readonly invitation: string;
  /** Removes the account's second factors. */
  readonly resetFactors: boolean;
  /** Groups that the account joins. Since schema 6. */
  readonly groups?: readonly Admission[] | undefined;
};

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
  /** Since schema 6. */
  readonly groups?: readonly Admission[] | undefined;
};

/** The last known backup. */
export type BackupRecord = {
  /** The backup has the data as of this time. */
  readonly time: Time;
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

/** What a person has in the service only because of its groups at a provider. */
export type GrantRecord = {
  /** The role that the person was given; '': none. */
  readonly role: '' | 'owner' | 'administrator';
  /** The role that the person had before. */
  readonly before: '' | ServiceRole;
  /** Groups that the person was added to. */
  readonly groupIds: readonly string[];
  /** Groups that the person is being added to. */
  readonly pending: readonly string[];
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

/** The open reports of a message, as parallel lists. */
export type ServiceReportRecord = {
  /** Account ids; '': the account was deleted, and its reason is removed. */
  readonly reporterIds: readonly string[];
  readonly reasons: readonly string[];
  readonly times: readonly Time[];
};

/** The messages with open reports, in the order of their first reports, as parallel lists. */
export type ServiceReportedRecord = {
  /** Increasing numbers, used as page positions. */
  readonly numbers: readonly number[];
  readonly conversationIds: readonly string[];
  readonly seqs: readonly number[];
  /** Account id of the person who reported each message first. */
  readonly firstIds: readonly string[];
};

const log = defineRecord<LogRecord>('entry of the audit log', 1, {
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
    record: defineRecord<StaffRecord>('staff', 1, {
      accountIds: listOf(text),
      usernames: listOf(text),
      roles: listOf(oneOf('owner', 'administrator')),
    }),
  }),
  suspension: defineTable({
    key: keyIn.service<[accountId: string]>('u'),
    record: defineRecord<Suspension>('suspension', 1, {
      provider: text,
      cause: oneOf('token_refused', 'logout', 'not_admitted'),
      createTime: number,
    }),
  }),
  order: defineTable({
    key: keyIn.service<[folded: string]>('o'),
    record: defineRecord<OrderRecord>(
      'order',
      3,
      {
        kind: oneOf('create', 'change', 'delete', 'release'),
        accountId: text,
        username: text,
        createTime: number,
        passwordHash: text,
        state: oneOf('', 'active', 'disabled'),
        role: oneOf('', 'member', 'guest'),
        silenced: maybe(flag),
        endSessions: flag,
        keepName: flag,
        erase: flag,
        invitation: text,
        resetFactors: flag,
        groups: listOf(isAdmission),
      },
      { resetFactors: { since: 2, before: false }, groups: { since: 3, before: undefined } },
    ),
  }),
  /** Time of the last backup. */
  backup: defineTable({
    key: keyIn.service('b'),
    record: defineRecord<BackupRecord>('last backup', 1, { time: number }),
  }),
  holds: defineTable({
    key: keyIn.service('l'),
    record: defineRecord<HoldsRecord>('legal holds', 1, {
      ids: listOf(text),
      names: listOf(text),
      times: listOf(number),
      ending: listOf(flag),
    }),
  }),
  settings: defineTable({
    key: keyIn.service('p'),
    record: defineRecord<ServiceSettings>(
      'settings',
      2,
      {
        registration: oneOf('open', 'invited', 'closed'),
        invitationDays: number,
        invitationUses: number,
        logDays: number,
        secondFactor: oneOf('optional', 'administrators', 'everybody'),
        secondFactorTime: number,
      },
      { secondFactor: { since: 2, before: 'optional' }, secondFactorTime: { since: 2, before: 0 } },
    ),
  }),
  serviceInvitation: defineTable({
    key: keyIn.service<[id: string]>('v'),
    record: defineRecord<ServiceInvitationRecord>(
      'invitation to the service',
      2,
      {
        creator: text,
        createTime: number,
        expireTime: number,
        maxUses: number,
        uses: number,
        role: oneOf('owner', 'administrator', 'member', 'guest'),
        first: flag,
        groups: listOf(isAdmission),
      },
      { groups: { since: 2, before: undefined } },
    ),
  }),
  setup: defineTable({
    key: keyIn.service('ps'),
    record: defineRecord<SetupRecord>('setup of the service', 1, {
      name: text,
      defaultLayout: oneOf('bubbles', 'team'),
      defaultGroups: listOf(isAdmission),
    }),
  }),
  reset: defineTable({
    key: keyIn.service<[accountId: string]>('w'),
    record: defineRecord<ResetRecord>('reset of a password', 1, {
      secret: text,
      username: text,
      expireTime: number,
    }),
  }),
  serviceReport: defineTable({
    key: keyIn.service<[conversationId: string, seq: number]>('q'),
    record: defineRecord<ServiceReportRecord>('report to administrators', 1, {
      reporterIds: listOf(text),
      reasons: listOf(text),
      times: listOf(number),
    }),
  }),
  serviceReported: defineTable({
    key: keyIn.service('qn'),
    record: defineRecord<ServiceReportedRecord>('list of reports to administrators', 1, {
      numbers: listOf(number),
      conversationIds: listOf(text),
      seqs: listOf(number),
      firstIds: listOf(text),
    }),
  }),
  /** What a person has through its groups at a provider (src/features/single-sign-on/identities/group-sync.ts). */
  grant: defineTable({
    key: keyIn.service<[accountId: string, source: string]>('g'),
    record: defineRecord<GrantRecord>('grant of a provider', 1, {
      role: oneOf('', 'owner', 'administrator'),
      before: oneOf('', 'owner', 'administrator', 'member', 'guest'),
      groupIds: listOf(text),
      pending: listOf(text),
    }),
  }),
  logHead: defineTable({
    key: keyIn.service('h'),
    record: defineRecord<LogHeadRecord>('end of the audit log', 1, { last: number, lastTime: number }),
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
