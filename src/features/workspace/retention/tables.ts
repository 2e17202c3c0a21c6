import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

export const retentionTables = {
  /** How far retention has deleted texts in a conversation. `seq`: number of the last such message. */
  cursor: defineTable({
    key: keyIn.store<[conversationId: string]>('retained'),
    record: defineRecord('retention cursor', { seq: kinds.number }),
  }),
};
