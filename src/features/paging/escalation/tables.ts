import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

export const escalationTables = {
  /** The person's devices may show the urgent message. */
  notified: defineTable({
    key: keyIn.service<[conversationId: string, seq: number, accountId: string]>('un'),
    record: defineRecord('notified person', {}),
  }),
};
