import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

/** Partition user: the person's keywords as typed. It stays when the last one is removed, so that streams can catch up. */
const keywordsRecord = defineRecord('list of keywords', { words: kinds.listOf(kinds.text) });

export const keywordTables = {
  keywords: defineTable({
    key: keyIn.user('kw'),
    record: keywordsRecord,
    changeEvent: 'keywords',
    accountExport: {
      position: 40,
      lines: ({ record: { words } }) => (words.length > 0 ? [{ type: 'keywords', words }] : []),
    },
  }),
};
