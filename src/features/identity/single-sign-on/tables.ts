import { isoTime } from '../../../chat/context/iso-time.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince, since, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, time, flag, bytes, maybe, listOf, oneOf } = kinds;

/** An account that belongs to a person at a provider. */
export type LinkRecord = RecordOf<typeof linkRecord>;
const linkRecord = defineRecord('link to a provider', {
  /** The configuration's id of the provider. */
  provider: text,
  issuer: text,
  subject: text,
  /** What the provider calls the person, such as an e-mail address. Only shown to that person. */
  label: text,
  createTime: time,
  /** Username of an account that is created for the person; '': the account was there before. */
  username: text,
  /** Whether the person's groups last permitted the sign-in. */
  admitted: flag,
});

/** A sign-in through a provider that is going on. The key has the hash of the beginner's ticket. */
export type FlowRecord = RecordOf<typeof flowRecord>;
const flowRecord = defineRecord('sign-in that is going on', {
  provider: text,
  /** 'page': ends in the browser that began it. 'program': a browser proves it for another program. */
  kind: oneOf('page', 'program'),
  /**
   * 'begun': nobody was sent to the provider yet. 'away': somebody is there. 'back': the answer is being checked.
   * 'proven': the provider has named the person. 'failed': the reason is in `failure`.
   */
  stage: oneOf('begun', 'away', 'back', 'proven', 'failed'),
  /** The account that wants to add the provider; '': a sign-in. */
  accountId: text,
  deviceName: text,
  /** IP address of the beginner. */
  address: text,
  /** The code that a person types in the browser, for a program. */
  typed: text,
  /** Origin of the address to which the provider sends the browser back. */
  origin: text,
  /** Hashes: of the request's `state`, of the browser's cookie, of the code that the browser gets at the end. */
  state: text,
  browser: text,
  code: text,
  nonce: text,
  verifier: text,
  expireTime: time,
  failure: text,
  issuer: text,
  subject: text,
  label: text,
  displayName: text,
  /** Usernames that the person may want. */
  names: listOf(text),
  /** null: unknown. */
  groups: maybe(listOf(text)),
  /** The provider's session, and the sealed refresh token; empty: none. */
  sid: text,
  refreshToken: bytes,
  /** 0: unknown. */
  refreshExpireTime: since(2, time, 0),
  /** An email address that the provider has verified. */
  verifiedAddress: optionalSince(3, text, ''),
  /** See `ExternalPerson`. */
  objectId: optionalSince(3, text, ''),
});

/** A session that was opened through a provider. */
export type ProviderSessionRecord = RecordOf<typeof providerSessionRecord>;
const providerSessionRecord = defineRecord('session through a provider', {
  provider: text,
  issuer: text,
  subject: text,
  sid: text,
  /** Sealed; empty: none. */
  refreshToken: bytes,
  /** 0: unknown. */
  refreshExpireTime: since(2, time, 0),
});

/** What a person has in the service only because of its groups at a provider. */
export type GrantRecord = RecordOf<typeof grantRecord>;
const grantRecord = defineRecord('grant of a provider', {
  /** The role that the person was given; '': none. */
  role: oneOf('', 'owner', 'administrator'),
  /** The role that the person had before. */
  before: oneOf('', 'owner', 'administrator', 'member', 'guest'),
  /** Groups that the person was added to. */
  groupIds: listOf(text),
  /** Groups that the person is being added to. */
  pending: listOf(text),
});

export const signInTables = {
  /** The account of a person at a provider. */
  person: defineTable({
    key: keyIn.signIn<[hash: string]>('p'),
    record: defineRecord('person at a provider', { accountId: text }),
  }),
  /** The same, by account. */
  link: defineTable({
    key: keyIn.signIn<[accountId: string, hash: string]>('l'),
    record: linkRecord,
    accountExport: {
      position: 80,
      lines: ({ record: { provider, issuer, label, createTime } }) => [
        { type: 'sign_in', provider, issuer, label, create_time: isoTime(createTime) },
      ],
    },
  }),
  flow: defineTable({ key: keyIn.signIn<[id: string]>('f'), record: flowRecord }),
  /** The sign-in that a code typed by a person belongs to. */
  typedCode: defineTable({
    key: keyIn.signIn<[code: string]>('c'),
    record: defineRecord('code of a sign-in', { flowId: text }),
  }),
  session: defineTable({
    key: keyIn.signIn<[accountId: string, sessionId: string]>('s'),
    record: providerSessionRecord,
  }),
  /** A session here, by the provider's own session. The key has everything. */
  sid: defineTable({
    key: keyIn.signIn<[hash: string, accountId: string, sessionId: string]>('d'),
    record: defineRecord('session of a provider', { createTime: time }),
  }),
  /** A message of a provider that was carried out. */
  notice: defineTable({
    key: keyIn.signIn<[hash: string]>('n'),
    record: defineRecord('message of a provider', { expireTime: time }),
  }),
  /** What a person has through its groups at a provider (identities/group-sync.ts). */
  given: defineTable({ key: keyIn.service<[accountId: string, source: string]>('g'), record: grantRecord }),
  /** Seals what others have entrusted to the service (oidc/token-cipher.ts). */
  sealSecret: defineTable({
    key: keyIn.store('seal'),
    record: defineRecord('secret of seals', { secret: bytes }),
  }),
};
