import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince, type RecordOf } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';
import type { MailServer } from '../../../../model/content/mail-server.js';

const { text, number, time, flag, oneOf } = kinds;

export type MailSecretRecord = RecordOf<typeof mailSecretRecord>;
const mailSecretRecord = defineRecord('password of the mail server', {
  /** What `loginOf` returned for the server that the secrets were entered for. */
  login: text,
  /** With OAuth2, the client secret, or '' for none. */
  password: text,
  refreshToken: optionalSince(2, text),
});

/** The languages in which letters are written. */
export type MailLanguage = 'en' | 'de';

/** Where a person gets mail about unread messages, and what is known about the person's absence. */
export type MailBoxRecord = RecordOf<typeof mailBoxRecord>;
const mailBoxRecord = defineRecord('mail address', {
  /** '': forgotten, because its mail server refused it for good. */
  address: text,
  withText: flag,
  language: oneOf('en', 'de'),
  /** Part of the link that stops the mail. */
  secret: text,
  /** The person is using a client, as far as the node knows that sends the mail. */
  isThere: flag,
  /** When the person was last there for certain. */
  awayTime: time,
  /** When the person was last told; 0: never. */
  toldTime: time,
  /** Number of attempts since then that have failed. */
  failures: number,
  /** No attempt before this time. */
  retryTime: time,
  /** It was confirmed in a session that a stranger may have found open, so it gets no reset links. */
  isUnproven: optionalSince(2, flag),
});

/** A code that was sent to an address to confirm it. */
export type MailCodeRecord = RecordOf<typeof mailCodeRecord>;
const mailCodeRecord = defineRecord('code for a mail address', {
  address: text,
  withText: flag,
  language: oneOf('en', 'de'),
  /** '': used up. */
  code: text,
  createTime: time,
  /** Number of wrong codes that were entered. */
  tries: number,
  /** Number of codes that were sent since `countTime`. */
  count: number,
  countTime: time,
});

export const mailTables = {
  box: defineTable({
    key: keyIn.push<[accountId: string]>('m'),
    record: mailBoxRecord,
    accountExport: {
      position: 20,
      lines: ({ record: { address } }) => (address === '' ? [] : [{ type: 'mail', address }]),
    },
  }),
  code: defineTable({ key: keyIn.push<[accountId: string]>('c'), record: mailCodeRecord }),
  server: defineTable({
    key: keyIn.service('ms'),
    record: defineRecord<MailServer>('mail server', {
      host: text,
      port: number,
      tls: oneOf('starttls', 'tls', 'none'),
      user: text,
      from: text,
      page: text,
      tokenUrl: optionalSince(2, text),
      clientId: optionalSince(2, text),
      scope: optionalSince(2, text),
    }),
  }),
  serverPassword: defineTable({
    key: keyIn.service('msp'),
    record: mailSecretRecord,
    // It often opens the sender's mailbox, which keeps copies of reset links.
    backup: false,
  }),
};
