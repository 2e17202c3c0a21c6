import { createHash } from 'node:crypto';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, since, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, time, flag, listOf } = kinds;

/** Stands for SCIM as the actor in the audit log, and as the source of a team's member. Stored, so it never changes. */
export const scimSource = 'SCIM';

export type TokenRecord = RecordOf<typeof tokenRecord>;
const tokenRecord = defineRecord('SCIM token', {
  /** '': revoked. */
  hash: text,
  /** Of the token before. It opens nothing, but tells a provider that was not updated from a stranger. */
  formerHash: text,
  createTime: time,
});

/** 0: never. */
export type ActivityRecord = RecordOf<typeof activityRecord>;
const activityRecord = defineRecord('SCIM activity', {
  requestTime: time,
  errorTime: time,
  error: text,
  /** No change has succeeded since a failure that was about no particular user or group. */
  isFailing: flag,
  /** Hashes for the users and groups whose last change has failed, the latest last. */
  failed: since(2, listOf(text), []),
  /** For each of `failed`. */
  failTimes: since(2, listOf(time), []),
});

export type UserRecord = RecordOf<typeof userRecord>;
const userRecord = defineRecord('SCIM user', {
  /** The account's. */
  username: text,
  /** `UserAttributes` as JSON. */
  attributes: text,
  createTime: time,
  updateTime: time,
});

export type GroupRecord = RecordOf<typeof groupRecord>;
const groupRecord = defineRecord('SCIM group', {
  displayName: text,
  /** '': none. */
  externalId: text,
  /** Account ids, at most as many as a team holds. */
  members: listOf(text),
  team: text,
  /** False: the team was there before the group. */
  ownsTeam: flag,
  createTime: time,
  updateTime: time,
});

const timeRecord = (name: string) => defineRecord(name, { time });

export const scimTables = {
  token: defineTable({ key: keyIn.service('sct'), record: tokenRecord }),
  activity: defineTable({
    key: keyIn.service('sca'),
    record: activityRecord,
    backup: false,
  }),
  user: defineTable({
    key: keyIn.service<[accountId: string]>('scu'),
    record: userRecord,
    accountExport: {
      position: 85,
      lines: ({ record }) => [{ type: 'scim_user', attributes: JSON.parse(record.attributes) as unknown }],
    },
  }),
  /** Finds users by a value that several may have. */
  index: defineTable({
    key: keyIn.service<[hash: string, accountId: string]>('sci'),
    record: defineRecord('SCIM index entry', {}),
  }),
  /** Holds a value that only one may have: a user's `userName`, a group's `displayName`, or a group's team. */
  name: defineTable({
    key: keyIn.service<[hash: string]>('scn'),
    record: defineRecord('SCIM name', { id: text }),
  }),
  /** The username that an owner has chosen for a `userName` that is not provisioned yet. */
  match: defineTable({
    key: keyIn.service<[hash: string]>('scm'),
    record: defineRecord('SCIM match', { username: text, accountId: text }),
  }),
  /** SCIM has disabled the account, and so may enable it again. */
  disabled: defineTable({
    key: keyIn.service<[accountId: string]>('scd'),
    record: timeRecord('SCIM deactivation'),
  }),
  /** The provider wanted to deactivate a protected account. */
  spared: defineTable({
    key: keyIn.service<[accountId: string]>('scs'),
    record: timeRecord('refused SCIM deactivation'),
  }),
  group: defineTable({ key: keyIn.service<[id: string]>('scg'), record: groupRecord }),
};

/** A short key for a value, without regard to case. `path`: the attribute, or another word for the kind of value. */
export function hashOf(path: string, value: string): string {
  return createHash('sha256').update(`${path}\0${value.toLowerCase()}`).digest('base64url').slice(0, 22);
}
