import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

export type WindowRecord = { readonly startTime: Time; readonly endTime: Time };

export const maintenanceTables = {
  /**
   * A node's latest maintenance. The row stays when it expires, so that an idle cluster writes nothing. It is in the
   * store's own partition.
   */
  maintenance: defineTable({
    key: keyIn.store<[nodeId: string]>('maintenance'),
    record: defineRecord<WindowRecord>('maintenance window', {
      startTime: kinds.number,
      endTime: kinds.number,
    }),
  }),
};
