import { isoTime } from '../context/iso-time.js';
import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, type RecordOf } from './record.js';
import { defineTable } from './table.js';

const { number, time, listOf, text, bytes } = kinds;

/**
 * Wrong codes of one place. All places from which the owner has never logged in count as one, so that many machines together
 * have no more attempts than one. Known devices and networks count on their own: somebody who has the password and types wrong
 * codes all day stops nobody there.
 */
export type WrongCodes = { readonly place: string; readonly count: number; readonly time: Time };

export type PasskeyRecord = {
  readonly id: string;
  /** As the person calls it. */
  readonly name: string;
  /** In COSE form, as Base64url. */
  readonly publicKey: string;
  /** How often the key has signed; some always say 0. */
  readonly counter: number;
  /** How browsers can reach it, such as `internal` or `usb`. */
  readonly transports: readonly string[];
  /** The domain for which browsers offer it. */
  readonly domain: string;
  readonly createTime: Time;
  readonly useTime: Time;
  /** The key is copied to the person's other devices. */
  readonly synced: boolean;
};

/**
 * Partition user: the second factors of an account, in one record. Whatever uses one of them checks and writes this record, in
 * the commit that opens the session. So nothing can be used twice, on whichever nodes.
 */
export type FactorsRecord = {
  /** Secret of the authenticator app; empty: none. */
  readonly secret: Uint8Array;
  /** 0 beside a secret: the app was reset, and the secret only keeps two-factor authentication on. */
  readonly secretTime: Time;
  /** The last step of which a code was used (totp.ts). */
  readonly lastStep: number;
  /** Later steps whose codes were refused with the hint that a clock is wrong, so that nobody can wait for them. */
  readonly toldSteps: readonly number[];
  /** Hashes of the codes that are left. */
  readonly recoveryCodes: readonly string[];
  readonly recoveryTime: Time;
  readonly passkeys: readonly PasskeyRecord[];
  /** Challenges of passkeys that were used and have not expired yet. */
  readonly challenges: readonly { readonly id: string; readonly expireTime: Time }[];
  /** Signs what remembered devices keep. Another one makes the service forget them all. */
  readonly deviceKey: Uint8Array;
  readonly wrongCodes: readonly WrongCodes[];
  /** When sessions have last proven again who uses them. */
  readonly proofs: readonly { readonly sessionId: string; readonly time: Time }[];
  /** When an administrator has removed the second factor; 0: never, or the person has read it. */
  readonly resetTime: Time;
};

/** Partition user: a login that waits for its second step. The key has the hash of its ticket. */
export type TicketRecord = RecordOf<typeof ticketRecord>;
const ticketRecord = defineRecord('login ticket', {
  expireTime: time,
  /** Hash of the network that the login comes from. */
  origin: text,
  /** The owner has logged in from this network before. */
  isKnown: kinds.flag,
});

type Row = readonly unknown[];

const fields = {
  passkey: [text, text, text, number, listOf(text), text, number, number, kinds.flag],
  pair: [text, number],
  wrong: [text, number, number],
} as const;

function rowOf(kindsOfRow: readonly ((value: unknown) => boolean)[]) {
  return (value: unknown): value is Row =>
    Array.isArray(value) &&
    value.length === kindsOfRow.length &&
    kindsOfRow.every((isKind, i) => isKind(value[i]));
}

/** The lists as rows, so that the names of their fields are not stored with each. */
type StoredFactors = Omit<FactorsRecord, 'passkeys' | 'challenges' | 'wrongCodes' | 'proofs'> & {
  readonly passkeys: readonly Row[];
  readonly challenges: readonly Row[];
  readonly wrongCodes: readonly Row[];
  readonly proofs: readonly Row[];
};

const stored = defineRecord<StoredFactors>('second factor', {
  secret: bytes,
  secretTime: number,
  lastStep: number,
  toldSteps: listOf(number),
  recoveryCodes: listOf(text),
  recoveryTime: number,
  passkeys: listOf(rowOf(fields.passkey)),
  challenges: listOf(rowOf(fields.pair)),
  deviceKey: bytes,
  wrongCodes: listOf(rowOf(fields.wrong)),
  proofs: listOf(rowOf(fields.pair)),
  resetTime: number,
});

export const noFactors: FactorsRecord = {
  secret: new Uint8Array(),
  secretTime: 0,
  lastStep: 0,
  toldSteps: [],
  recoveryCodes: [],
  recoveryTime: 0,
  passkeys: [],
  challenges: [],
  deviceKey: new Uint8Array(),
  wrongCodes: [],
  proofs: [],
  resetTime: 0,
};

export const factorTables = {
  loginTicket: defineTable({
    key: keyIn.user<[hash: string]>('lt'),
    record: ticketRecord,
    backup: false,
  }),
  /** Second factors. */
  factors: defineTable({
    key: keyIn.user('y'),
    record: {
      encode: (record: FactorsRecord): Uint8Array =>
        stored.encode({
          ...record,
          passkeys: record.passkeys.map((one) => [
            ...[one.id, one.name, one.publicKey, one.counter, one.transports],
            ...[one.domain, one.createTime, one.useTime, one.synced],
          ]),
          challenges: record.challenges.map(({ id, expireTime }) => [id, expireTime]),
          wrongCodes: record.wrongCodes.map(({ place, count, time }) => [place, count, time]),
          proofs: record.proofs.map(({ sessionId, time }) => [sessionId, time]),
        }),
      decode: (value: Uint8Array): FactorsRecord => {
        const { passkeys, challenges, wrongCodes, proofs, ...record } = stored.decode(value);
        return {
          ...record,
          passkeys: passkeys.map((row) => {
            const [id, name, publicKey, counter, transports, domain, createTime, useTime, synced] =
              row as readonly [
                ...[string, string, string, number, readonly string[]],
                ...[string, Time, Time, boolean],
              ];
            return { id, name, publicKey, counter, transports, domain, createTime, useTime, synced };
          }),
          challenges: challenges.map((row) => {
            const [id, expireTime] = row as readonly [string, Time];
            return { id, expireTime };
          }),
          wrongCodes: wrongCodes.map((row) => {
            const [place, count, time] = row as readonly [string, number, Time];
            return { place, count, time };
          }),
          proofs: proofs.map((row) => {
            const [sessionId, time] = row as readonly [string, Time];
            return { sessionId, time };
          }),
        };
      },
    },
    changeEvent: 'security',
    accountExport: { position: 70, lines: ({ record }) => factorLines(record) },
  }),
};

/** Whether a login needs more than the password. */
export function hasFactor({ secret, passkeys }: FactorsRecord): boolean {
  return secret.length > 0 || passkeys.length > 0;
}

/** Whether the account has an authenticator app that was not reset. */
export function hasApp({ secret, secretTime }: FactorsRecord): boolean {
  return secret.length > 0 && secretTime > 0;
}

/** What the person has set up for logging in, without what proves anything. */
function factorLines(record: FactorsRecord): readonly object[] {
  const { secretTime, passkeys, recoveryCodes } = record;
  return [
    ...(hasApp(record) ? [{ type: 'authenticator_app', create_time: isoTime(secretTime) }] : []),
    ...passkeys.map(({ name, domain, createTime, useTime }) => {
      return { type: 'passkey', name, domain, create_time: isoTime(createTime), use_time: isoTime(useTime) };
    }),
    ...(recoveryCodes.length > 0 ? [{ type: 'recovery_codes', left: recoveryCodes.length }] : []),
  ];
}
