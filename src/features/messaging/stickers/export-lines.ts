import { z } from 'zod';
import { toFile } from '../../../chat/tables/attached-file.js';
import { accountLines } from '../../../export-format/export-part.js';
import { stickerTables } from './tables.js';
import { attachedFile, describeFile, describedFile } from '../../../export-format/file-line.js';
import { count, id, seq } from '../../../export-format/line-fields.js';

const headLine = z.strictObject({ type: z.literal('stickers'), account_id: id, notes_seq: count });
const stickerLine = z.strictObject({
  type: z.literal('sticker'),
  account_id: id,
  order: seq,
  file: describedFile,
});

/** `stickers`, then a `sticker` for each, ordered by the file's id. */
export const stickerLines = accountLines({
  position: 40,
  schemas: [headLine, stickerLine],
  tables: [stickerTables.head, stickerTables.sticker],
  toLines(rows): z.infer<typeof headLine | typeof stickerLine>[] {
    const head = rows.one(stickerTables.head);
    if (!head) return [];
    const stickers = rows.all(stickerTables.sticker).map(({ record: { order, file } }) => ({
      type: 'sticker' as const,
      account_id: rows.accountId,
      order,
      file: describeFile(file),
    }));
    return [{ type: 'stickers', account_id: rows.accountId, notes_seq: head.notesSeq }, ...stickers];
  },
  toRows(line) {
    if (line.type === 'stickers')
      return [stickerTables.head.at(line.account_id).with({ notesSeq: line.notes_seq })];
    const { file, order } = line;
    return [stickerTables.sticker.at(line.account_id, file.id).with({ file: attachedFile(file), order })];
  },
  problem(line, previous) {
    if (line.type === 'stickers') return previous && 'is out of order';
    if (!previous || (previous.type === 'sticker' && line.file.id <= previous.file.id))
      return 'is a sticker out of order';
    return toFile(attachedFile(line.file)).kind?.type === 'sticker'
      ? undefined
      : 'has a file that is no sticker';
  },
});
