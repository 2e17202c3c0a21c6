import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, flag, number } = kinds;

export type FolderRecord = RecordOf<typeof folderRecord>;
const folderRecord = defineRecord('folder', {
  id: text,
  name: text,
  collapsed: flag,
  /** Lower ones come first. */
  order: number,
});

const folderEntryRecord = defineRecord('entry of a folder', { folderId: text, conversationId: text });

export const folderTables = {
  folder: defineTable({ key: keyIn.user<[folderId: string]>('lf'), record: folderRecord }),
  /** A conversation in a folder. */
  entry: defineTable({
    key: keyIn.user<[folderId: string, conversationId: string]>('le'),
    record: folderEntryRecord,
  }),
  /** Checked and written with every change to the folders. Only its revision matters. */
  head: defineTable({
    key: keyIn.user('lh'),
    record: defineRecord('head of folders', { changeTime: number }),
    changeEvent: 'folders',
    export: 'derived',
  }),
};
