import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { PreviewPixels } from '../../features/messaging/files/files.js';
import { makeFolder } from '../../platform/folder/make-folder.js';
import { FilePictures } from './file-pictures.js';

/**
 * Does on a device what a server does with an upload, for files that no server may see. Undefined if private details may be
 * left and can't be removed. `parent`: a private folder for temporary copies.
 */
export async function examineFile(original: Uint8Array, keepDetails: boolean, parent: string) {
  await makeFolder(parent);
  const folder = await mkdtemp(join(parent, 'previews-'));
  const logger = { warn: () => undefined };
  const pictures = await FilePictures.open({ folder, path: process.env.PATH, logger });
  try {
    const request = { size: original.length, keepDetails };
    const { cleaned, preview, ...found } = await pictures.examine(request, readerOf(original));
    const bytes = cleaned ? await buffer(cleaned) : original;
    const file = { fileId: 'file', type: found.type, size: bytes.length };
    const shrink = async (pixels: PreviewPixels) =>
      (await pictures.preview(file, readerOf(bytes), pixels)).bytes;
    // An image can be sent without previews.
    const previews = preview
      ? await Promise.all([shrink(320), shrink(1_280)]).then(
          ([small, large]) => ({ small, large }),
          () => undefined,
        )
      : undefined;
    return { ...found, bytes, previews };
  } catch (error) {
    if (error instanceof ChatError && error.reason === 'PICTURE_UNREADABLE') return undefined;
    throw error;
  } finally {
    pictures.close();
    await rm(folder, { recursive: true, force: true });
  }
}

function readerOf(bytes: Uint8Array) {
  return async function* read(from: number, to: number): AsyncGenerator<Uint8Array, undefined> {
    yield await Promise.resolve(bytes.subarray(from, to));
  };
}
