import type { Time } from '../../../../chat/context/types.js';
import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';
import type { MailServer } from '../../../../model/content/mail-server.js';

const { text, number, flag, oneOf } = kinds;

export type MailSecretRecord = {
  /** What `loginOf` returned for the server that the secrets were entered for. */
  readonly login: string;
  /** With OAuth2, the client secret, or '' for none. */
  readonly password: string;
  readonly refreshToken?: string | undefined;
};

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
  /** It was confirmed in a session that a stranger may have found open, so it gets no reset links. */
  readonly isUnproven?: boolean | undefined;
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
    record: defineRecord<MailBoxRecord>('mail address', {
      address: text,
      withText: flag,
      language: oneOf('en', 'de'),
      secret: text,
      isThere: flag,
      awayTime: number,
      toldTime: number,
      failures: number,
      retryTime: number,
      isUnproven: optionalSince(2, flag),
    }),
    accountExport: {
      position: 20,
      lines: ({ record: { address } }) => (address === '' ? [] : [{ type: 'mail', address }]),
    },
  }),
  code: defineTable({
    key: keyIn.push<[accountId: string]>('c'),
    record: defineRecord<MailCodeRecord>('code for a mail address', {
      address: text,
      withText: flag,
      language: oneOf('en', 'de'),
      code: text,
      createTime: number,
      tries: number,
      count: number,
      countTime: number,
    }),
  }),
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
    record: defineRecord<MailSecretRecord>('password of the mail server', {
      login: text,
      password: text,
      refreshToken: optionalSince(2, text),
    }),
    // It often opens the sender's mailbox, which keeps copies of reset links.
    backup: false,
  }),
};
