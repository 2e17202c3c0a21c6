import type { FileInfo } from '../../../../src/client/types.js';

/** How a file is shown. */
export type FileKind = 'picture' | 'video' | 'sound' | 'text' | 'pdf' | 'other';

/** Pictures that every browser shows. SVG is not among them, because it can contain programs. */
export const shownTypes = /^image\/(jpeg|png|gif|webp|avif|bmp)$/;
/** Without a preview, a picture is shown up to this size. Browsers unpack all pixels, 4 bytes each. */
const most = { pixels: 33_000_000, bytes: 10_000_000 };

/** Whether the browser can show the file itself, and not only its previews. */
export function isShownWhole({ type, size, width, height }: FileInfo): boolean {
  return shownTypes.test(type) && size <= most.bytes && width * height <= most.pixels;
}

export function kindOf(file: FileInfo): FileKind {
  const { type, hasPreview } = file;
  if (type.startsWith('image/')) return hasPreview || isShownWhole(file) ? 'picture' : 'other';
  if (type.startsWith('video/')) return file.kind?.type === 'voice' ? 'sound' : 'video';
  if (type.startsWith('audio/') || type === 'application/ogg') return 'sound';
  if (type === 'application/pdf') return 'pdf';
  return type === 'text/plain' ? 'text' : 'other';
}

/** Pictures and videos are shown beside each other, and other files below each other. */
export function isSeen(file: FileInfo): boolean {
  return ['picture', 'video'].includes(kindOf(file));
}
