import { z } from 'zod';
import { emojiTables } from '../../../features/emoji/tables.js';
import { isEmojiName } from '../../../model/custom-emoji.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { id } from './line-fields.js';

/** One of the service's own emoji. Since version 6. These lines follow the files, ordered by name. */
export const emojiLine = z.strictObject({
  type: z.literal('emoji'),
  name: z.string().refine(isEmojiName),
  file_id: id,
  creator_id: id.optional(),
});

type EmojiLine = z.infer<typeof emojiLine>;

export async function* exportEmoji(reader: MomentReader): AsyncGenerator<EmojiLine> {
  for await (const { value } of reader.entries(emojiTables.emoji.range())) {
    const { name, fileId, creatorId } = emojiTables.emoji.decode(value);
    yield { type: 'emoji', name, file_id: fileId, ...(creatorId !== '' && { creator_id: creatorId }) };
  }
}

export function emojiRows({
  name,
  file_id: fileId,
  creator_id: creatorId = '',
}: EmojiLine): readonly NewEntry[] {
  return [
    { key: emojiTables.emoji.key(name), value: emojiTables.emoji.encode({ name, fileId, creatorId }) },
    { key: emojiTables.byFile.key(fileId, name), value: emojiTables.byFile.encode({}) },
  ];
}
