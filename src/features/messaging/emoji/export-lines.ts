import { z } from 'zod';
import { emojiTables } from './tables.js';
import { isEmojiName } from '../../../model/custom-emoji.js';
import { id } from '../../../export-format/line-fields.js';
import { sectionOfTable } from '../../../export-format/table-lines.js';

export const emojiLines = sectionOfTable({
  table: emojiTables.emoji,
  position: 10,
  title: 'the emoji',
  noun: 'an emoji',
  schema: z.strictObject({
    type: z.literal('emoji'),
    name: z.string().refine(isEmojiName),
    file_id: id,
    creator_id: id.optional(),
  }),
  toLine: ({ record: { name, fileId, creatorId } }) => ({
    name,
    file_id: fileId,
    ...(creatorId !== '' && { creator_id: creatorId }),
  }),
  toRows: ({ name, file_id: fileId, creator_id: creatorId = '' }) => [
    emojiTables.emoji.at(name).with({ name, fileId, creatorId }),
    emojiTables.byFile.at(fileId, name).with({}),
  ],
});
