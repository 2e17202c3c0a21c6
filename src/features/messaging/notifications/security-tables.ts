import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, oneOf } = kinds;

export const securityMethods = ['push', 'email'] as const;

export type SecurityTimer = [time: Time, ticket: string, method: (typeof securityMethods)[number]];

/** A sign-in from a new device, or a reset of the encryption keys. */
export type SecurityEvent = {
  readonly type: 'device' | 'keys';
  readonly accountId: string;
  readonly sessionId: string;
  /** For a reset: the client's address, and until when the old keys are kept (0: they aren't). */
  readonly address: string;
  readonly keptUntil: Time;
};

export const securityTables = {
  /** A notice that has not been sent by this method yet. */
  securityNotice: defineTable({
    key: keyIn.service<SecurityTimer>('sn'),
    record: defineRecord<SecurityEvent>('security notice', {
      type: oneOf('device', 'keys'),
      accountId: text,
      sessionId: text,
      address: text,
      keptUntil: number,
    }),
    backup: false,
  }),
};
