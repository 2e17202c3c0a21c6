import { z } from 'zod';
import { toFile } from '../../../chat/tables/attached-file.js';
import { stickerTables } from '../../../features/stickers/tables.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { attachedFile, describeFile, describedFile } from './file-line.js';
import { count, id, seq } from './line-fields.js';

/** Since version 6. They end an account's lines: `stickers`, then a `sticker` for each, ordered by the file's id. */
export const stickerLines = [
  z.strictObject({ type: z.literal('stickers'), account_id: id, notes_seq: count }),
  z.strictObject({ type: z.literal('sticker'), account_id: id, order: seq, file: describedFile }),
] as const;

export type StickerLine = z.infer<(typeof stickerLines)[number]>;

export async function* exportStickers(reader: MomentReader, accountId: string): AsyncGenerator<StickerLine> {
  const [[head] = []] = (await reader.read([{ key: stickerTables.head.key(accountId) }])).results;
  if (!head) return;
  yield {
    type: 'stickers',
    account_id: accountId,
    notes_seq: stickerTables.head.decode(head.value).notesSeq,
  };
  for await (const { value } of reader.entries(stickerTables.sticker.range(accountId))) {
    const { file, order } = stickerTables.sticker.decode(value);
    yield { type: 'sticker', account_id: accountId, order, file: describeFile(file) };
  }
}

export function stickerRow(line: StickerLine): NewEntry {
  if (line.type === 'stickers')
    return {
      key: stickerTables.head.key(line.account_id),
      value: stickerTables.head.encode({ notesSeq: line.notes_seq }),
    };
  const value = stickerTables.sticker.encode({ file: attachedFile(line.file), order: line.order });
  return { key: stickerTables.sticker.key(line.account_id, line.file.id), value };
}

/** Undefined if `line` may follow `before`, the account's last line of these types. */
export function stickerProblem(before: StickerLine | undefined, line: StickerLine): string | undefined {
  if (line.type === 'stickers') return before && 'is out of order';
  if (!before || (before.type === 'sticker' && line.file.id <= before.file.id))
    return 'is a sticker out of order';
  return toFile(attachedFile(line.file)).kind?.type === 'sticker'
    ? undefined
    : 'has a file that is no sticker';
}
