import { z } from 'zod';
import { isAttachedFile, type AttachedFile } from '../chat/tables/attached-file.js';
import { emojiUse } from '../chat/tables/file-tables.js';
import { isStoredKind, type StoredKind } from '../chat/tables/stored-kind.js';
import { cleanFileName, maxFiles } from '../model/file-name.js';
import { count, conversationId, id, time } from './line-fields.js';

const about = {
  id,
  name: z.string().refine((name) => cleanFileName(name) === name),
  /** Media type. */
  media: z.string().max(128),
  size: count,
  /** Of pictures and videos. Missing if unknown. */
  width: count.optional(),
  height: count.optional(),
  /** There are smaller pictures of it. */
  preview: z.literal(true).optional(),
  /** Since version 6. Missing: the name decides. */
  kind: z.custom<StoredKind>(isStoredKind).optional(),
};

export const describedFile = z.strictObject(about);

/** The files of a message. Since version 3. */
export const filesOfMessage = z.array(describedFile).min(1).max(maxFiles).optional();

/** Number of bytes in a `content` line. Only the last one of a file can have fewer. */
export const contentBytes = 131_072;

/** The lines about files. They follow the conversations, sorted by id. Since version 3. */
export const fileLines = [
  z.strictObject({
    type: z.literal('file'),
    ...about,
    /** The account that has uploaded it. It may have been deleted. */
    owner_id: id,
    /** Since version 6: of the bot's token that has uploaded it. */
    reach: z.literal('all').optional(),
    create_time: time,
    /** Private details of pictures were kept on purpose. */
    keeps_details: z.literal(true).optional(),
    /** Conversations with messages that have the file. `@` and an account: it is a picture or sticker of that person. */
    conversation_ids: z
      .array(conversationId.or(z.string().regex(/^@[A-Za-z0-9_-]{22}$/)).or(z.literal(emojiUse)))
      .min(1),
  }),
  /** The next part of the file's content. `data` is null, and the content ends, if it could not be read. */
  z.strictObject({ type: z.literal('content'), file_id: id, data: z.base64().nullable() }),
] as const;

type About = z.infer<z.ZodObject<typeof about>>;

export function describeFile([id, name, media, size, width, height, preview, kind]: AttachedFile): About {
  return {
    id,
    name,
    media,
    size,
    ...(width > 0 && { width }),
    ...(height > 0 && { height }),
    ...(preview === 1 && { preview: true }),
    ...(kind && { kind }),
  };
}

export function attachedFile({ id, name, media, size, width, height, preview, kind }: About): AttachedFile {
  const file = [id, name, media, size, width ?? 0, height ?? 0, preview ? 1 : 0, ...(kind ? [kind] : [])];
  if (!isAttachedFile(file)) throw new Error('this is not a file');
  return file;
}
