import { accountFileFields, isAttachedFile, toFile } from '../../../chat/tables/attached-file.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const stickerRecord = defineRecord('sticker', {
  file: isAttachedFile,
  /** Higher for later ones. */
  order: kinds.number,
});

const headRecord = defineRecord('head of stickers', {
  /** The stickers among the user's notes were taken over up to this message. */
  notesSeq: kinds.number,
});

export const stickerTables = {
  /** Its file stays as long as this row. */
  sticker: defineTable({
    key: keyIn.user<[fileId: string]>('j'),
    record: stickerRecord,
    accountExport: {
      position: 100,
      lines: ({ record }) => [{ type: 'sticker', files: [accountFileFields(toFile(record.file))] }],
    },
  }),
  /** Written with every change to the stickers. It stays when there are none. */
  head: defineTable({
    key: keyIn.user('jn'),
    record: headRecord,
    changeEvent: 'stickers',
  }),
};
