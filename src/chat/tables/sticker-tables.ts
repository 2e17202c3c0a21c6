import { isAttachedFile } from './attached-file.js';
import type { AttachedFile } from './attached-file.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

/** Partition user: one of the user's stickers. Its file stays as long as this row. */
export type StickerRecord = {
  readonly file: AttachedFile;
  /** Higher for later ones. */
  readonly order: number;
};

/** Partition user: written with every change to the stickers. It stays when there are none. */
export type StickerHeadRecord = {
  /** The stickers among the user's notes were taken over up to this message. */
  readonly notesSeq: number;
};

export const stickerTables = {
  sticker: defineTable({
    key: keyIn.user<[fileId: string]>('j'),
    record: defineRecord<StickerRecord>('sticker', 1, { file: isAttachedFile, order: kinds.number }),
  }),
  stickerHead: defineTable({
    key: keyIn.user('jn'),
    record: defineRecord<StickerHeadRecord>('head of stickers', 1, { notesSeq: kinds.number }),
    changeEvent: 'stickers',
  }),
};
