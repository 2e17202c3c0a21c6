import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';

const { text, number, time, oneOf } = kinds;

/** The progress of a notification to one device, mailbox, phone or hook. */
export type DeliveryRecord = RecordOf<typeof deliveryRecord>;
const deliveryRecord = defineRecord('delivery', {
  result: oneOf('accepted', 'refused', 'failed', 'givenUp'),
  /** Of the latest attempt. */
  time,
  failures: number,
  /** Sends that the provider has accepted and then lost. */
  losses: number,
  /** The provider's name for an accepted send whose end is not known yet. Otherwise empty. */
  reference: text,
});

export const outboxTables = {
  /** Both parts are hashes, so a row names nobody. */
  delivery: defineTable({
    key: keyIn.push<[notification: string, destination: string]>('o'),
    record: deliveryRecord,
    backup: false,
  }),
};
