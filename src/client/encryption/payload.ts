import * as z from 'zod/mini';
import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import { fitsKind, maxLevel } from '../../model/content/file-kind.js';
import { encryptionLimits } from '../../model/content/encryption.js';
import { cleanFileName, maxFiles } from '../../model/file-name.js';
import type { Decrypted } from '../codec/decode-encrypted.js';
import type { FileInfo } from '../types.js';
import { parseObject } from './matrix-names.js';

export const messageType = 'holdfast.message';

const count = z.int().check(z.minimum(0));

/** A stretch of the uploaded bytes. `key` is the library's JSON, and includes their hash. */
const partSchema = z.object({
  offset: count,
  size: count.check(z.maximum(encryptionLimits.fileBytes)),
  key: z.string(),
});

const fileSchema = z.object({
  id: z.string(),
  name: z.string(),
  type: z.string(),
  width: count,
  height: count,
  voice: z.optional(
    z.object({ seconds: count, waveform: z.array(count.check(z.maximum(maxLevel))).check(z.maxLength(64)) }),
  ),
  content: partSchema,
  previews: z.optional(z.object({ small: partSchema, large: partSchema })),
});

/** What is encrypted. It repeats the envelope, which the server could change. */
const payloadSchema = z.object({
  conversationId: z.string(),
  senderId: z.string(),
  clientMessageId: z.string(),
  /** After a restore, a lost message is sent again under the same ID. */
  generation: count,
  /** The roster that the sender had. Messages that version 0.5.0 has encrypted lack it. */
  roster: z.optional(z.object({ length: count, head: z.string() })),
  /** 0: none. */
  replyTo: count,
  threadSeq: count,
  edit: z.optional(z.object({ seq: count, number: count })),
  text: z.string(),
  files: z.array(fileSchema).check(z.maxLength(maxFiles)),
});

export type Payload = z.infer<typeof payloadSchema>;
export type EncryptedFile = z.infer<typeof fileSchema>;
export type FilePart = z.infer<typeof partSchema>;

/** A sender chooses the type, so only types that can't carry a script are believed. */
const harmlessTypes =
  /^(image\/(png|jpeg|gif|webp|avif|heic|heif|bmp|tiff)|(audio|video)\/[\w.-]+|application\/(pdf|ogg|zip)|text\/plain)$/;

/** Undefined unless the decrypted event is a message with this envelope. */
export function payloadOf(event: string, message: api.Message): Payload | undefined {
  const { type, content } = parseObject(event) ?? {};
  const payload = payloadSchema.safeParse(content).data;
  if (type !== messageType || !payload) return undefined;
  const { replyTo, threadSeq, edit } = payload;
  const shownThread = Number(message.threadSeq);
  const fits =
    payload.conversationId === message.conversationId &&
    payload.senderId === message.senderId &&
    payload.clientMessageId === message.clientMessageId &&
    message.directThreadSeq === 0n &&
    Number(message.replyToSeq) === (replyTo || shownThread) &&
    // A quote of a reply goes into that reply's thread by itself.
    (threadSeq === shownThread || (threadSeq === 0 && replyTo > shownThread)) &&
    (edit ? message.edited && edit.seq === Number(message.seq) : !message.edited);
  return fits ? payload : undefined;
}

export function shownContent({ text, files }: Payload): Omit<Decrypted, 'encryption'> {
  if (files.length === 0) return { text: text.toWellFormed() };
  const shown = files.map(fileInfoOf);
  if (text !== '') return { text: text.toWellFormed(), files: shown };
  return { text: shown.map(({ name }) => name).join(', '), withoutText: true, files: shown };
}

export function fileInfoOf({
  id,
  name,
  type: claimed,
  width,
  height,
  voice,
  content,
  previews,
}: EncryptedFile): FileInfo {
  const { size } = content;
  const type = harmlessTypes.test(claimed) ? claimed : 'application/octet-stream';
  const kind = voice && { type: 'voice' as const, ...voice };
  return {
    id,
    name: cleanFileName(name),
    type,
    size,
    width,
    height,
    hasPreview: previews !== undefined,
    storedBytes: size,
    complete: true,
    ...(kind && fitsKind(kind, { type, size }) && { kind }),
  };
}
