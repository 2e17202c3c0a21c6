// A released import path, for outside programs only.
import { legacyFileKind } from '../../model/content/legacy.js';
import type { FileInfo } from '../types.js';

export { stickerSide } from '../../model/content/file-kind.js';

/** Whether these are the files of a sticker's message. */
export function isSticker([file, second]: readonly FileInfo[] = []): boolean {
  return file !== undefined && !second && (file.kind ?? legacyFileKind(file))?.type === 'sticker';
}
