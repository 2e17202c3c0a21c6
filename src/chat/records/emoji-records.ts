import { defineRecord, kinds } from './record.js';

/** Partition service: one of its own emoji. `creatorId` is '' for an imported one. */
export type EmojiRecord = { readonly name: string; readonly fileId: string; readonly creatorId: string };

const { text } = kinds;

export const emojiRecords = {
  emoji: defineRecord<EmojiRecord>('emoji', 1, { name: text, fileId: text, creatorId: text }),
  emojiFile: defineRecord<object>('picture of an emoji', 1, {}),
  /** Written with every change, for the event streams. */
  emojiHead: defineRecord<object>('head of emoji', 1, {}),
};
