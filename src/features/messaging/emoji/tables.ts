import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

/** `creatorId` is '' for an imported emoji. */
export type EmojiRecord = { readonly name: string; readonly fileId: string; readonly creatorId: string };

const { text } = kinds;

export const emojiTables = {
  emoji: defineTable({
    key: keyIn.service<[name: string]>('em'),
    record: defineRecord<EmojiRecord>('emoji', { name: text, fileId: text, creatorId: text }),
  }),
  /** The index by picture, for downloads and the collector. */
  byFile: defineTable({
    key: keyIn.service<[fileId: string, name: string]>('emf'),
    record: defineRecord<object>('picture of an emoji', {}),
  }),
  /** Written with every change, for the event streams. */
  head: defineTable({
    key: keyIn.service('emn'),
    record: defineRecord<object>('head of emoji', {}),
    changeEvent: { list: 'emoji', everybody: true },
  }),
};
