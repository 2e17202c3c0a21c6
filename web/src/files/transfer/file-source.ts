import { isEncryptedFile, type FileClient } from '../../../../src/client/files/file-client.js';
import type { FilePlace, PreviewSize } from '../../../../src/client/files/file-transfer.js';
import { hasReason } from '../../../../src/client/client-error.js';
import type { FileInfo } from '../../../../src/client/types.js';
import { BlobCache } from './blob-cache.js';
import { isShownWhole, shownTypes } from '../file-types/file-kind.js';

/** A file, and the message that has it. */
export type FileInMessage = {
  readonly file: FileInfo;
  readonly conversationId: string;
  readonly seq: number;
  /** What was sent from this tab need not be loaded. */
  readonly own?: OwnPicture | undefined;
};

export type OwnPicture = { readonly id: string; readonly content: Blob };

/** Reasons after which a file can't be seen any more. */
const goneReasons = ['FILE_NOT_FOUND', 'MESSAGE_NOT_FOUND', 'CONVERSATION_NOT_FOUND'];
const cache = new BlobCache();
/** On their own, so that pictures in messages do not displace them. */
const faces = new BlobCache({ bytes: 20_000_000, atOnce: 2 });
const emoji = new BlobCache({ bytes: 30_000_000, atOnce: 2 });

export function placeOf({ file, conversationId, seq }: FileInMessage): FilePlace {
  return { fileId: file.id, conversationId, seq };
}

export function isGone(error: unknown): boolean {
  return hasReason(error, ...goneReasons);
}

export function hasNoPreview(error: unknown): boolean {
  return hasReason(error, 'PREVIEW_NOT_FOUND');
}

/** Whether the picture is one that every browser shows. */
export function isOwnShown({ own }: Pick<FileInMessage, 'own'>): boolean {
  return own !== undefined && shownTypes.test(own.content.type);
}

/** The size in which a picture is loaded for this number of pixels on the screen. Undefined: the file itself. */
export function previewFor(picture: FileInMessage, pixels: number): PreviewSize | undefined {
  const { file } = picture;
  if (!file.hasPreview || isOwnShown(picture)) return undefined;
  // Previews do not move.
  const moves = file.type === 'image/gif' && !matchMedia('(prefers-reduced-motion: reduce)').matches;
  if (moves && isShownWhole(file)) return undefined;
  if (pixels <= 360) return 'small';
  return pixels <= 1_400 || !isShownWhole(file) ? 'large' : undefined;
}

/** Takes a picture from the cache, or loads it. */
export function takePicture(
  calls: FileClient<Blob>,
  picture: FileInMessage,
  preview: PreviewSize | undefined,
): ReturnType<BlobCache['take']> {
  const { own, file } = picture;
  if (own && isOwnShown(picture)) return cache.take(own.id, async () => Promise.resolve(own.content));
  const place = placeOf(picture);
  return cache.take(`${file.id} ${preview ?? ''}`, async (signal) =>
    load(calls, { place, preview }, signal).catch(async (error: unknown) => {
      if (!hasNoPreview(error) || !isShownWhole(file)) throw error;
      // The server's processor may be too old, or its disk full. The browser may also read more than it.
      const whole = await load(calls, { place }, signal);
      const image = await createImageBitmap(whole).catch(() => undefined);
      if (!image) throw error;
      image.close();
      return whole;
    }),
  );
}

/** The same for the picture of a person or a group, as it is shown beside names. */
export function takeAvatar(calls: FileClient<Blob>, place: FilePlace): ReturnType<BlobCache['take']> {
  return faces.take(place.fileId, async (signal) => load(calls, { place, preview: 'small' }, signal));
}

/** The same for a custom emoji. Previews do not move, so they serve those who want less motion. */
export function takeEmoji(calls: FileClient<Blob>, fileId: string): ReturnType<BlobCache['take']> {
  const preview = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'small' : undefined;
  const place = { fileId };
  return emoji.take(`${fileId} ${preview ?? ''}`, async (signal) =>
    load(calls, { place, preview }, signal).catch(async (error: unknown) => {
      if (!hasNoPreview(error)) throw error;
      return load(calls, { place }, signal);
    }),
  );
}

/** The content of a file, with its type. */
export async function loadWhole(
  calls: FileClient<Blob>,
  whole: FileInMessage,
  signal: AbortSignal,
): Promise<Blob> {
  const { own, file } = whole;
  return (
    own?.content ?? new Blob([await load(calls, { place: placeOf(whole) }, signal)], { type: file.type })
  );
}

async function load(
  calls: FileClient<Blob>,
  request: { readonly place: FilePlace; readonly preview?: PreviewSize | undefined },
  signal: AbortSignal,
): Promise<Blob> {
  const parts: BlobPart[] = [];
  for await (const part of calls.download(request, { signal })) parts.push(part as Uint8Array<ArrayBuffer>);
  // Without a type, browsers find the kind of picture themselves, but never take it for SVG.
  // No server has checked an encrypted file. With this type, a browser that opens it in a tab only downloads it.
  return new Blob(parts, isEncryptedFile(request.place) ? { type: 'application/octet-stream' } : {});
}
