import { accountFileFields, isAttachedFile, toFile } from '../../../chat/tables/attached-file.js';
import type { AttachedFile } from '../../../chat/tables/attached-file.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

type StickerRecord = {
  readonly file: AttachedFile;
  /** Higher for later ones. */
  readonly order: number;
};

type HeadRecord = {
  /** The stickers among the user's notes were taken over up to this message. */
  readonly notesSeq: number;
};

export const stickerTables = {
  /** Its file stays as long as this row. */
  sticker: defineTable({
    key: keyIn.user<[fileId: string]>('j'),
    record: defineRecord<StickerRecord>('sticker', { file: isAttachedFile, order: kinds.number }),
    accountExport: {
      position: 100,
      lines: ({ record }) => [{ type: 'sticker', files: [accountFileFields(toFile(record.file))] }],
    },
  }),
  /** Written with every change to the stickers. It stays when there are none. */
  head: defineTable({
    key: keyIn.user('jn'),
    record: defineRecord<HeadRecord>('head of stickers', { notesSeq: kinds.number }),
    changeEvent: 'stickers',
  }),
};
