import { createHash } from 'node:crypto';
import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, since } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, flag, listOf } = kinds;

/** Stands for SCIM as the actor in the audit log, and as the source of a team's member. Stored, so it never changes. */
export const scimSource = 'SCIM';

export type TokenRecord = {
  /** '': revoked. */
  readonly hash: string;
  /** Of the token before. It opens nothing, but tells a provider that was not updated from a stranger. */
  readonly formerHash: string;
  readonly createTime: Time;
};

/** 0: never. */
export type ActivityRecord = {
  readonly requestTime: Time;
  readonly errorTime: Time;
  readonly error: string;
  /** No change has succeeded since a failure that was about no particular user or group. */
  readonly isFailing: boolean;
  /** Hashes for the users and groups whose last change has failed, the latest last. */
  readonly failed: readonly string[];
  /** For each of `failed`. */
  readonly failTimes: readonly Time[];
};

export type UserRecord = {
  /** The account's. */
  readonly username: string;
  /** `UserAttributes` as JSON. */
  readonly attributes: string;
  readonly createTime: Time;
  readonly updateTime: Time;
};

export type GroupRecord = {
  readonly displayName: string;
  /** '': none. */
  readonly externalId: string;
  /** Account ids, at most as many as a team holds. */
  readonly members: readonly string[];
  readonly team: string;
  /** False: the team was there before the group. */
  readonly ownsTeam: boolean;
  readonly createTime: Time;
  readonly updateTime: Time;
};

const timeRecord = (name: string) => defineRecord<{ readonly time: Time }>(name, { time: number });

export const scimTables = {
  token: defineTable({
    key: keyIn.service('sct'),
    record: defineRecord<TokenRecord>('SCIM token', { hash: text, formerHash: text, createTime: number }),
  }),
  activity: defineTable({
    key: keyIn.service('sca'),
    record: defineRecord<ActivityRecord>('SCIM activity', {
      requestTime: number,
      errorTime: number,
      error: text,
      isFailing: flag,
      failed: since(2, listOf(text), []),
      failTimes: since(2, listOf(number), []),
    }),
    backup: false,
  }),
  user: defineTable({
    key: keyIn.service<[accountId: string]>('scu'),
    record: defineRecord<UserRecord>('SCIM user', {
      username: text,
      attributes: text,
      createTime: number,
      updateTime: number,
    }),
    accountExport: {
      position: 85,
      lines: ({ record }) => [{ type: 'scim_user', attributes: JSON.parse(record.attributes) as unknown }],
    },
  }),
  /** Finds users by a value that several may have. */
  index: defineTable({
    key: keyIn.service<[hash: string, accountId: string]>('sci'),
    record: defineRecord<object>('SCIM index entry', {}),
  }),
  /** Holds a value that only one may have: a user's `userName`, a group's `displayName`, or a group's team. */
  name: defineTable({
    key: keyIn.service<[hash: string]>('scn'),
    record: defineRecord<{ readonly id: string }>('SCIM name', { id: text }),
  }),
  /** The username that an owner has chosen for a `userName` that is not provisioned yet. */
  match: defineTable({
    key: keyIn.service<[hash: string]>('scm'),
    record: defineRecord<{ readonly username: string; readonly accountId: string }>('SCIM match', {
      username: text,
      accountId: text,
    }),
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
  group: defineTable({
    key: keyIn.service<[id: string]>('scg'),
    record: defineRecord<GroupRecord>('SCIM group', {
      displayName: text,
      externalId: text,
      members: listOf(text),
      team: text,
      ownsTeam: flag,
      createTime: number,
      updateTime: number,
    }),
  }),
};

/** A short key for a value, without regard to case. `path`: the attribute, or another word for the kind of value. */
export function hashOf(path: string, value: string): string {
  return createHash('sha256').update(`${path}\0${value.toLowerCase()}`).digest('base64url').slice(0, 22);
}
