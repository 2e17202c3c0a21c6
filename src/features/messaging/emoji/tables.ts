import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text } = kinds;

/** `creatorId` is '' for an imported emoji. */
export type EmojiRecord = RecordOf<typeof emojiRecord>;
const emojiRecord = defineRecord('emoji', { name: text, fileId: text, creatorId: text });

export const emojiTables = {
  emoji: defineTable({ key: keyIn.service<[name: string]>('em'), record: emojiRecord }),
  /** The index by picture, for downloads and the collector. */
  byFile: defineTable({
    key: keyIn.service<[fileId: string, name: string]>('emf'),
    record: defineRecord('picture of an emoji', {}),
  }),
  /** Written with every change, for the event streams. */
  head: defineTable({
    key: keyIn.service('emn'),
    record: defineRecord('head of emoji', {}),
    changeEvent: { list: 'emoji', everybody: true },
  }),
};
