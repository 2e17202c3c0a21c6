import { isoTime } from '../../../chat/context/iso-time.js';
import type { ServiceRole, Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince, since } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, flag, bytes, maybe, listOf, oneOf } = kinds;

/** An account that belongs to a person at a provider. */
export type LinkRecord = {
  /** The configuration's id of the provider. */
  readonly provider: string;
  readonly issuer: string;
  readonly subject: string;
  /** What the provider calls the person, such as an e-mail address. Only shown to that person. */
  readonly label: string;
  readonly createTime: Time;
  /** Username of an account that is created for the person; '': the account was there before. */
  readonly username: string;
  /** Whether the person's groups last permitted the sign-in. */
  readonly admitted: boolean;
};

/** A sign-in through a provider that is going on. The key has the hash of the beginner's ticket. */
export type FlowRecord = {
  readonly provider: string;
  /** 'page': ends in the browser that began it. 'program': a browser proves it for another program. */
  readonly kind: 'page' | 'program';
  /**
   * 'begun': nobody was sent to the provider yet. 'away': somebody is there. 'back': the answer is being checked.
   * 'proven': the provider has named the person. 'failed': the reason is in `failure`.
   */
  readonly stage: 'begun' | 'away' | 'back' | 'proven' | 'failed';
  /** The account that wants to add the provider; '': a sign-in. */
  readonly accountId: string;
  readonly deviceName: string;
  /** IP address of the beginner. */
  readonly address: string;
  /** The code that a person types in the browser, for a program. */
  readonly typed: string;
  /** Origin of the address to which the provider sends the browser back. */
  readonly origin: string;
  /** Hashes: of the request's `state`, of the browser's cookie, of the code that the browser gets at the end. */
  readonly state: string;
  readonly browser: string;
  readonly code: string;
  readonly nonce: string;
  readonly verifier: string;
  readonly expireTime: Time;
  readonly failure: string;
  readonly issuer: string;
  readonly subject: string;
  readonly label: string;
  readonly displayName: string;
  /** Usernames that the person may want. */
  readonly names: readonly string[];
  /** null: unknown. */
  readonly groups: readonly string[] | null;
  /** The provider's session, and the sealed refresh token; empty: none. */
  readonly sid: string;
  readonly refreshToken: Uint8Array;
  /** 0: unknown. */
  readonly refreshExpireTime: Time;
  /** An email address that the provider has verified. */
  readonly verifiedAddress?: string | undefined;
  /** See `ExternalPerson`. */
  readonly objectId?: string | undefined;
};

/** A session that was opened through a provider. */
export type ProviderSessionRecord = {
  readonly provider: string;
  readonly issuer: string;
  readonly subject: string;
  readonly sid: string;
  /** Sealed; empty: none. */
  readonly refreshToken: Uint8Array;
  /** 0: unknown. */
  readonly refreshExpireTime: Time;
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

export const signInTables = {
  /** The account of a person at a provider. */
  person: defineTable({
    key: keyIn.signIn<[hash: string]>('p'),
    record: defineRecord<{ readonly accountId: string }>('person at a provider', { accountId: text }),
  }),
  /** The same, by account. */
  link: defineTable({
    key: keyIn.signIn<[accountId: string, hash: string]>('l'),
    record: defineRecord<LinkRecord>('link to a provider', {
      provider: text,
      issuer: text,
      subject: text,
      label: text,
      createTime: number,
      username: text,
      admitted: flag,
    }),
    accountExport: {
      position: 80,
      lines: ({ record: { provider, issuer, label, createTime } }) => [
        { type: 'sign_in', provider, issuer, label, create_time: isoTime(createTime) },
      ],
    },
  }),
  flow: defineTable({
    key: keyIn.signIn<[id: string]>('f'),
    record: defineRecord<FlowRecord>('sign-in that is going on', {
      provider: text,
      kind: oneOf('page', 'program'),
      stage: oneOf('begun', 'away', 'back', 'proven', 'failed'),
      accountId: text,
      deviceName: text,
      address: text,
      typed: text,
      origin: text,
      state: text,
      browser: text,
      code: text,
      nonce: text,
      verifier: text,
      expireTime: number,
      failure: text,
      issuer: text,
      subject: text,
      label: text,
      displayName: text,
      names: listOf(text),
      groups: maybe(listOf(text)),
      sid: text,
      refreshToken: bytes,
      refreshExpireTime: since(2, number, 0),
      verifiedAddress: optionalSince(3, text, ''),
      objectId: optionalSince(3, text, ''),
    }),
  }),
  /** The sign-in that a code typed by a person belongs to. */
  typedCode: defineTable({
    key: keyIn.signIn<[code: string]>('c'),
    record: defineRecord<{ readonly flowId: string }>('code of a sign-in', { flowId: text }),
  }),
  session: defineTable({
    key: keyIn.signIn<[accountId: string, sessionId: string]>('s'),
    record: defineRecord<ProviderSessionRecord>('session through a provider', {
      provider: text,
      issuer: text,
      subject: text,
      sid: text,
      refreshToken: bytes,
      refreshExpireTime: since(2, number, 0),
    }),
  }),
  /** A session here, by the provider's own session. The key has everything. */
  sid: defineTable({
    key: keyIn.signIn<[hash: string, accountId: string, sessionId: string]>('d'),
    record: defineRecord<{ readonly createTime: Time }>('session of a provider', { createTime: number }),
  }),
  /** A message of a provider that was carried out. */
  notice: defineTable({
    key: keyIn.signIn<[hash: string]>('n'),
    record: defineRecord<{ readonly expireTime: Time }>('message of a provider', { expireTime: number }),
  }),
  /** What a person has through its groups at a provider (identities/group-sync.ts). */
  given: defineTable({
    key: keyIn.service<[accountId: string, source: string]>('g'),
    record: defineRecord<GrantRecord>('grant of a provider', {
      role: oneOf('', 'owner', 'administrator'),
      before: oneOf('', 'owner', 'administrator', 'member', 'guest'),
      groupIds: listOf(text),
      pending: listOf(text),
    }),
  }),
  /** Seals what others have entrusted to the service (oidc/token-cipher.ts). */
  sealSecret: defineTable({
    key: keyIn.store('seal'),
    record: defineRecord<{ readonly secret: Uint8Array }>('secret of seals', { secret: bytes }),
  }),
};
