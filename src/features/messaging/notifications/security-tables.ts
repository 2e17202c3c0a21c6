import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, time, oneOf } = kinds;

export const securityMethods = ['push', 'email'] as const;

export type SecurityTimer = [time: Time, ticket: string, method: (typeof securityMethods)[number]];

/** A sign-in from a new device, or a reset of the encryption keys. */
export type SecurityEvent = RecordOf<typeof securityEventRecord>;
const securityEventRecord = defineRecord('security notice', {
  type: oneOf('device', 'keys'),
  accountId: text,
  sessionId: text,
  /** For a reset: the client's address, and until when the old keys are kept (0: they aren't). */
  address: text,
  keptUntil: time,
});

export const securityTables = {
  /** A notice that has not been sent by this method yet. */
  securityNotice: defineTable({
    key: keyIn.service<SecurityTimer>('sn'),
    record: securityEventRecord,
    backup: false,
  }),
};
