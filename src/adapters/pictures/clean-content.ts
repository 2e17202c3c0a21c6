import { boxesIn, empty, type Box } from './boxes.js';
import { FormatError, type ByteSource } from './byte-source.js';
import type { Changes } from './changes.js';
import type { ContentKind, Format } from './content-kind.js';
import { cleanGif } from './gif.js';
import { cleanHeif } from './heif.js';
import { cleanJpeg } from './jpeg.js';
import { cleanMovie } from './movie.js';
import type { PictureSize } from './picture-size.js';
import { cleanPng } from './png.js';
import { cleanWebp } from './webp.js';

/** What can be at the top of an ISO media file. Everything else goes: XMP, the video of a motion photo, what cameras add. */
const neededBoxes = new Set('ftyp styp moov moof mdat mfra sidx ssix'.split(' '));

type Clean = (
  source: ByteSource,
  changes: Changes,
  type: string,
) => Promise<PictureSize & { readonly type?: string }>;

const clean: Readonly<Record<Format, Clean>> = {
  jpeg: cleanJpeg,
  png: cleanPng,
  webp: cleanWebp,
  gif: cleanGif,
  'iso-media': cleanIsoMedia,
};

/**
 * Collects the changes that remove all private details. Returns the size of the picture, and its type if that is
 * another one. Undefined if the content does not have the form of its type, or one that this program reads.
 */
export async function cleanContent({ type, format }: ContentKind, source: ByteSource, changes: Changes) {
  if (format === undefined) return undefined;
  try {
    return await clean[format](source, changes, type);
  } catch (error) {
    if (error instanceof FormatError) return undefined;
    throw error;
  }
}

/** Removes private details from a picture (HEIC, AVIF), a video or a sound (MP4, MOV). */
async function cleanIsoMedia(
  source: ByteSource,
  changes: Changes,
  type: string,
): Promise<PictureSize & { readonly type: string }> {
  const all = await boxesIn(source, 0, source.size);
  const isPicture = type.startsWith('image/');
  // The video of a motion photo can follow as a file of its own.
  const next = isPicture ? all.findIndex((box, i) => i > 0 && box.type === 'ftyp') : -1;
  const boxes = next < 0 ? all : all.slice(0, next);
  for (const box of all.slice(boxes.length)) await empty(changes, box);
  const isNeeded = (box: Box) => neededBoxes.has(box.type) || (isPicture && box.type === 'meta');
  for (const box of boxes) if (!isNeeded(box)) await empty(changes, box);
  const movie = boxes.some((box) => box.type === 'moov')
    ? await cleanMovie(source, changes, boxes)
    : undefined;
  if (isPicture) {
    const meta = boxes.find((box) => box.type === 'meta');
    if (meta) return { type, ...(await cleanHeif(source, changes, meta)) };
  }
  if (!movie) throw new FormatError('the file contains no image or video');
  const { width, height, hasPicture } = movie;
  return { type: hasPicture ? type : 'audio/mp4', width, height };
}
