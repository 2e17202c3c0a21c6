import { keyIn } from '../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../chat/tables/record.js';
import { defineTable } from '../../chat/tables/table.js';

/** Partition user: a folder of conversations. */
export type FolderRecord = {
  readonly id: string;
  readonly name: string;
  readonly collapsed: boolean;
  /** Lower ones come first. */
  readonly order: number;
};

/** Partition user: a conversation in a folder. */
export type FolderEntryRecord = { readonly folderId: string; readonly conversationId: string };

/** Partition user: checked and written with every change to the folders. Only its revision matters. */
export type FolderHeadRecord = { readonly changeTime: number };

const { text, flag, number } = kinds;

export const folderTables = {
  folder: defineTable({
    key: keyIn.user<[folderId: string]>('lf'),
    record: defineRecord<FolderRecord>('folder', 1, { id: text, name: text, collapsed: flag, order: number }),
  }),
  folderEntry: defineTable({
    key: keyIn.user<[folderId: string, conversationId: string]>('le'),
    record: defineRecord<FolderEntryRecord>('entry of a folder', 1, {
      folderId: text,
      conversationId: text,
    }),
  }),
  folderHead: defineTable({
    key: keyIn.user('lh'),
    record: defineRecord<FolderHeadRecord>('head of folders', 1, { changeTime: number }),
    changeEvent: 'folders',
  }),
};
