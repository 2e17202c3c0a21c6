import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, flag, oneOf } = kinds;

/** The languages in which letters are written. */
export type MailLanguage = 'en' | 'de';

/** Where a person gets mail about unread messages, and what is known about the person's absence. */
export type MailBoxRecord = {
  /** '': forgotten, because its mail server refused it for good. */
  readonly address: string;
  readonly withText: boolean;
  readonly language: MailLanguage;
  /** Part of the link that stops the mail. */
  readonly secret: string;
  /** The person is using a client, as far as the node knows that sends the mail. */
  readonly isThere: boolean;
  /** When the person was last there for certain. */
  readonly awayTime: Time;
  /** When the person was last told; 0: never. */
  readonly toldTime: Time;
  /** Number of attempts since then that have failed. */
  readonly failures: number;
  /** No attempt before this time. */
  readonly retryTime: Time;
};

/** A code that was sent to an address to confirm it. */
export type MailCodeRecord = {
  readonly address: string;
  readonly withText: boolean;
  readonly language: MailLanguage;
  /** '': used up. */
  readonly code: string;
  readonly createTime: Time;
  /** Number of wrong codes that were entered. */
  readonly tries: number;
  /** Number of codes that were sent since `countTime`. */
  readonly count: number;
  readonly countTime: Time;
};

export const mailTables = {
  box: defineTable({
    key: keyIn.push<[accountId: string]>('m'),
    record: defineRecord<MailBoxRecord>('mail address', 1, {
      address: text,
      withText: flag,
      language: oneOf('en', 'de'),
      secret: text,
      isThere: flag,
      awayTime: number,
      toldTime: number,
      failures: number,
      retryTime: number,
    }),
    sinceSchema: 3,
    accountExport: {
      position: 20,
      lines: ({ record: { address } }) => (address === '' ? [] : [{ type: 'mail', address }]),
    },
  }),
  code: defineTable({
    key: keyIn.push<[accountId: string]>('c'),
    record: defineRecord<MailCodeRecord>('code for a mail address', 1, {
      address: text,
      withText: flag,
      language: oneOf('en', 'de'),
      code: text,
      createTime: number,
      tries: number,
      count: number,
      countTime: number,
    }),
    sinceSchema: 3,
  }),
};
