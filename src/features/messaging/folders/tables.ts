import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

export type FolderRecord = {
  readonly id: string;
  readonly name: string;
  readonly collapsed: boolean;
  /** Lower ones come first. */
  readonly order: number;
};

export type FolderEntryRecord = { readonly folderId: string; readonly conversationId: string };

const { text, flag, number } = kinds;

export const folderTables = {
  folder: defineTable({
    key: keyIn.user<[folderId: string]>('lf'),
    record: defineRecord<FolderRecord>('folder', { id: text, name: text, collapsed: flag, order: number }),
  }),
  /** A conversation in a folder. */
  entry: defineTable({
    key: keyIn.user<[folderId: string, conversationId: string]>('le'),
    record: defineRecord<FolderEntryRecord>('entry of a folder', {
      folderId: text,
      conversationId: text,
    }),
  }),
  /** Checked and written with every change to the folders. Only its revision matters. */
  head: defineTable({
    key: keyIn.user('lh'),
    record: defineRecord<{ readonly changeTime: number }>('head of folders', { changeTime: number }),
    changeEvent: 'folders',
    export: 'derived',
  }),
};
