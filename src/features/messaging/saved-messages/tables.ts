import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { number, time } = kinds;

const savedRecord = defineRecord('saved message', {
  /** Increases with each saved message. */
  order: number,
  saveTime: time,
});

const headRecord = defineRecord('count of saved messages', { count: number, lastOrder: number });

export const savedTables = {
  saved: defineTable({
    key: keyIn.user<[conversationId: string, seq: number]>('k'),
    record: savedRecord,
    accountExport: { addsTo: 'message', ownOnly: true, fields: () => ({ saved: true }) },
  }),
  /** Written with every change of the list. It stays when the list is empty. */
  head: defineTable({
    key: keyIn.user('kn'),
    record: headRecord,
    changeEvent: 'saved',
  }),
};
