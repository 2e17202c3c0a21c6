import type { Time } from '../../../../chat/context/types.js';
import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';

const { text, number, oneOf } = kinds;

/** The progress of a notification to one device, mailbox, phone or hook. */
export type DeliveryRecord = {
  readonly result: 'accepted' | 'refused' | 'failed' | 'givenUp';
  /** Of the latest attempt. */
  readonly time: Time;
  readonly failures: number;
  /** Sends that the provider has accepted and then lost. */
  readonly losses: number;
  /** The provider's name for an accepted send whose end is not known yet. Otherwise empty. */
  readonly reference: string;
};

export const outboxTables = {
  /** Both parts are hashes, so a row names nobody. */
  delivery: defineTable({
    key: keyIn.push<[notification: string, destination: string]>('o'),
    record: defineRecord<DeliveryRecord>('delivery', {
      result: oneOf('accepted', 'refused', 'failed', 'givenUp'),
      time: number,
      failures: number,
      losses: number,
      reference: text,
    }),
    backup: false,
  }),
};
