import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

type SavedRecord = {
  /** Increases with each saved message. */
  readonly order: number;
  readonly saveTime: Time;
};

type HeadRecord = { readonly count: number; readonly lastOrder: number };

const { number } = kinds;

export const savedTables = {
  saved: defineTable({
    key: keyIn.user<[conversationId: string, seq: number]>('k'),
    record: defineRecord<SavedRecord>('saved message', { order: number, saveTime: number }),
    accountExport: { addsTo: 'message', ownOnly: true, fields: () => ({ saved: true }) },
  }),
  /** Written with every change of the list. It stays when the list is empty. */
  head: defineTable({
    key: keyIn.user('kn'),
    record: defineRecord<HeadRecord>('count of saved messages', { count: number, lastOrder: number }),
    changeEvent: 'saved',
  }),
};
