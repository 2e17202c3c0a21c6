import { FormatError, type ByteSource } from './byte-source.js';
import type { Changes } from './changes.js';
import { onlyOrientation, orientationIn, turned } from './exif.js';
import type { PictureSize } from './picture-size.js';

const trailerEntryBytes = 12;

const [startOfImage, endOfImage] = [0xd8, 0xd9];
const startOfScan = 0xda;
const jfif = 'JFIF\0';
const exif = 'Exif\0\0';
/** Length of a JFIF segment without its thumbnail, with its marker. */
const jfifLength = 18;

/**
 * Keeps what a decoder needs, the colour profile and the orientation. Removes all other segments, such as Exif,
 * XMP, comments and thumbnails, and what follows the picture's end, such as the video of a motion photo.
 * Format: ITU T.81, annex B.
 */
export async function cleanJpeg(source: ByteSource, changes: Changes): Promise<PictureSize> {
  const { size } = source;
  let [width, height, orientation] = [0, 0, 1];
  let hasExif = false;
  const trailer = await samsungTrailer(source);
  for (let at = 2, isScan = false; ;) {
    const found = await nextMarker(source, at, isScan);
    // In Samsung's panoramas, the trailer follows the picture without a marker for the end.
    if (isScan && trailer !== undefined && at <= trailer && found.at >= trailer) {
      await changes.replace(trailer, size, Buffer.from([0xff, endOfImage]));
      break;
    }
    // Bytes that belong to nothing. Decoders ignore them.
    if (!isScan) changes.remove(at, found.at);
    if (found.marker === undefined) break;
    const { marker } = found;
    at = found.at;
    // Another picture can follow one that has no end.
    if (marker === endOfImage || marker === startOfImage) {
      changes.remove(marker === endOfImage ? at + 2 : at, size);
      break;
    }
    // Markers without a segment.
    if (marker === 0x01 || (marker >= 0xd0 && marker <= 0xd7)) {
      at += 2;
      continue;
    }
    const length = at + 4 > size ? 0 : (await source.bytes(at + 2, 2)).readUInt16BE();
    const end = at + 2 + length;
    if (length < 2 || end > size) {
      changes.remove(at, size);
      break;
    }
    const segment = await source.bytes(at, end - at);
    const name = segment.toString('latin1', 4, 16);
    if (isFrame(marker) && length >= 8) [height, width] = [segment.readUInt16BE(5), segment.readUInt16BE(7)];
    if (marker === 0xe0 && name.startsWith(jfif) && segment.length >= jfifLength) {
      const short = Buffer.from(segment.subarray(0, jfifLength));
      short.writeUInt16BE(jfifLength - 2, 2);
      short.fill(0, jfifLength - 2);
      await changes.replace(at, end, short);
    } else if (marker === 0xe1 && name.startsWith(exif) && !hasExif) {
      hasExif = true;
      orientation = orientationIn(segment.subarray(10));
      if (orientation === 1) changes.remove(at, end);
      else await changes.replace(at, end, exifSegment(orientation));
    } else if (!isNeeded(marker, name)) changes.remove(at, end);
    isScan = marker === startOfScan;
    at = end;
  }
  if (width === 0) throw new FormatError('the file contains no image');
  return turned(width, height, orientation);
}

/** The next marker and its position, or the end of the content. `isScan`: skips the data of a picture. */
async function nextMarker(
  source: ByteSource,
  from: number,
  isScan: boolean,
): Promise<{ readonly at: number; readonly marker?: number }> {
  for (let at = from; at < source.size - 1;) {
    const part = await source.some(at);
    let i = part.indexOf(0xff);
    for (; i >= 0 && i < part.length - 1; i = part.indexOf(0xff, i + 1)) {
      const marker = part[i + 1] ?? 0;
      // In the data of a picture, 0 follows a value of 255, and the markers from D0 to D7 divide it.
      const isData = marker === 0 || marker === 0xff || (isScan && marker >= 0xd0 && marker <= 0xd7);
      if (!isData) return { at: at + i, marker };
    }
    // The marker's second byte may be in the next part.
    at += i < 0 ? part.length : i;
  }
  return { at: source.size };
}

/** Start of a frame: any of C0 to CF but the tables among them. */
function isFrame(marker: number): boolean {
  return marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker);
}

function isNeeded(marker: number, name: string): boolean {
  // Tables, frames and scans.
  if (marker >= 0xc0 && marker <= 0xdf) return true;
  if (marker === 0xe2) return name.startsWith('ICC_PROFILE');
  // How colours are stored.
  return marker === 0xee && name.startsWith('Adobe');
}

function exifSegment(orientation: number): Buffer {
  const content = Buffer.concat([Buffer.from(exif, 'latin1'), onlyOrientation(orientation)]);
  const start = Buffer.from([0xff, 0xe1, 0, content.length + 2]);
  return Buffer.concat([start, content]);
}

/**
 * Where the blocks begin that Samsung's phones append to a photo: times, the country, a video. Undefined if there are none.
 * The file ends with a list of them, its length and `SEFT`. Each entry says how far before the list its block begins.
 */
async function samsungTrailer(source: ByteSource): Promise<number | undefined> {
  if (source.size < 8) return undefined;
  const end = await source.bytes(source.size - 8, 8);
  const length = end.readUInt32LE();
  const at = source.size - 8 - length;
  if (end.toString('latin1', 4) !== 'SEFT' || length < trailerEntryBytes || length > 65_535 || at < 0)
    return undefined;
  const list = await source.bytes(at, length);
  if (list.toString('latin1', 0, 4) !== 'SEFH') return undefined;
  const count = Math.min(list.readUInt32LE(8), Math.floor(length / trailerEntryBytes) - 1);
  const before = Array.from({ length: count }, (_, i) => list.readUInt32LE(trailerEntryBytes * (i + 1) + 4));
  const start = at - Math.max(0, ...before);
  return start > 0 ? start : undefined;
}
