import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

/** Partition service: one of its own emoji. `creatorId` is '' for an imported one. */
export type EmojiRecord = { readonly name: string; readonly fileId: string; readonly creatorId: string };

const { text } = kinds;

/** Stands for the service's emoji where a file is said to be used. */
export const emojiUse = 'emoji';

export const emojiTables = {
  emoji: defineTable({
    key: keyIn.service<[name: string]>('em'),
    record: defineRecord<EmojiRecord>('emoji', 1, { name: text, fileId: text, creatorId: text }),
  }),
  /** The index by picture, for downloads and the collector. */
  emojiFile: defineTable({
    key: keyIn.service<[fileId: string, name: string]>('emf'),
    record: defineRecord<object>('picture of an emoji', 1, {}),
  }),
  /** Written with every change, for the event streams. */
  emojiHead: defineTable({
    key: keyIn.service('emn'),
    record: defineRecord<object>('head of emoji', 1, {}),
    changeEvent: { list: 'emoji', everybody: true },
  }),
};
