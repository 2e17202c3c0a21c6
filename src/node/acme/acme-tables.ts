import type { Challenge, IssuedCertificate } from '../../adapters/acme/certificate-authority.js';
import type { Time } from '../../chat/context/types.js';
import { keyIn } from '../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../chat/tables/record.js';
import { defineTable } from '../../chat/tables/table.js';

const { text, number, flag } = kinds;

export type CertificateRecord = IssuedCertificate & {
  /** Of the CA that has issued it. */
  readonly directory: string;
};

/** The attempts to get the next certificate for a name. The challenge is empty outside of a validation. */
export type OrderRecord = Challenge & {
  /** As configured on the node that started last. */
  readonly directory: string;
  /** The node that orders now; '': none. It rewrites the record to show that it is alive. */
  readonly holder: string;
  /** A new certificate is wanted although the current one is not due. */
  readonly requested: boolean;
  /** Consecutive ones. */
  readonly failures: number;
  /** Of the last attempt; '': none. */
  readonly error: string;
  /** When the last attempt ended. */
  readonly attemptTime: Time;
  /** The earliest time of the next automatic attempt; 0: at once. */
  readonly retryTime: Time;
  /** The CA's Retry-After, which holds for operators too. */
  readonly blockedUntil: Time;
};

export const noHolder = { holder: '', token: '', keyAuthorization: '' } as const;
export const noFailures = { failures: 0, error: '', retryTime: 0, blockedUntil: 0 } as const;
export const noOrder: OrderRecord = {
  ...noHolder,
  ...noFailures,
  directory: '',
  requested: false,
  attemptTime: 0,
};

/** They are among the rows that describe the store itself, which no export or backup has. */
export const acmeTables = {
  account: defineTable({
    key: keyIn.acme<[directory: string]>('a'),
    record: defineRecord('ACME account', { key: text }),
  }),
  certificate: defineTable({
    key: keyIn.acme<[name: string]>('c'),
    record: defineRecord<CertificateRecord>('public certificate', {
      directory: text,
      chain: text,
      key: text,
    }),
  }),
  order: defineTable({
    key: keyIn.acme<[name: string]>('o'),
    record: defineRecord<OrderRecord>('ACME order', {
      directory: text,
      holder: text,
      token: text,
      keyAuthorization: text,
      requested: flag,
      failures: number,
      error: text,
      attemptTime: number,
      retryTime: number,
      blockedUntil: number,
    }),
  }),
};
