import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

export type WindowRecord = RecordOf<typeof windowRecord>;
const windowRecord = defineRecord('maintenance window', { startTime: kinds.time, endTime: kinds.time });

export const maintenanceTables = {
  /**
   * A node's latest maintenance. The row stays when it expires, so that an idle cluster writes nothing. It is in the
   * store's own partition.
   */
  maintenance: defineTable({ key: keyIn.store<[nodeId: string]>('maintenance'), record: windowRecord }),
};
