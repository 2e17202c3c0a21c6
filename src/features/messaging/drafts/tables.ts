import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import { draftEvent } from './encode-draft.js';

const { text, number, time } = kinds;

const draftRecord = defineRecord('draft', { text, version: number, saveTime: time });

const headRecord = defineRecord('count of drafts', {
  /** Number of the last change. It is also the version of the draft that was changed. */
  lastVersion: number,
  /** The conversation whose draft was removed by the last change; '': a draft was written. */
  removed: text,
});

export const draftTables = {
  draft: defineTable({
    key: keyIn.user<[conversationId: string]>('d'),
    record: draftRecord,
    changeEvent: {
      list: 'drafts',
      live: ({ parts: [, conversationId], record }) => draftEvent({ conversationId, ...record }),
      catchUp: false,
    },
    accountExport: {
      addsTo: 'conversation',
      ownOnly: true,
      fields: ({ record }) => ({ draft: record.text }),
    },
  }),
  /** Written with every change to a draft. It stays when there are no drafts. */
  head: defineTable({
    key: keyIn.user('dn'),
    record: headRecord,
    changeEvent: {
      list: 'drafts',
      live: ({ record: { removed, lastVersion } }) =>
        removed === ''
          ? undefined
          : draftEvent({ conversationId: removed, text: '', version: lastVersion, saveTime: 0 }),
    },
  }),
};
