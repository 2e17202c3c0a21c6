import { FormatError, type ByteSource } from './byte-source.js';
import type { Changes } from './changes.js';
import { onlyOrientation, orientationIn, turned } from './exif.js';
import type { PictureSize } from './picture-size.js';

const needed = new Set(['VP8 ', 'VP8L', 'VP8X', 'ALPH', 'ANIM', 'ANMF', 'ICCP']);
const neededInFrame = new Set(['VP8 ', 'VP8L', 'ALPH']);
/** Bits of the first byte of VP8X. */
const [xmpFlag, exifFlag] = [0x04, 0x08];

/**
 * Keeps the picture, its colour profile and its orientation. Removes all other chunks, and what follows the
 * picture's end. Format: RFC 9649.
 */
export async function cleanWebp(source: ByteSource, changes: Changes): Promise<PictureSize> {
  const size = Math.min((await source.bytes(4, 4)).readUInt32LE() + 8, source.size);
  changes.remove(size, source.size);
  let shown: PictureSize | undefined;
  let flags: { readonly at: number; readonly value: number } | undefined;
  let orientation = 1;
  for (let at = 12; at + 8 <= size;) {
    const start = await source.bytes(at, 8);
    const type = start.toString('latin1', 0, 4);
    const length = start.readUInt32LE(4);
    const end = Math.min(at + 8 + length + (length % 2), size);
    if (type.startsWith('VP8'))
      shown ??= sizeIn(type, await source.bytes(at + 8, Math.min(10, end - at - 8)));
    if (type === 'VP8X') flags = { at: at + 8, value: (await source.bytes(at + 8, 1))[0] ?? 0 };
    if (type === 'ANMF') await checkFrame(source, at + 24, end);
    if (type === 'EXIF') {
      const content = await source.bytes(at + 8, end - at - 8);
      // Some programs write the name that JPEG files have in front of it.
      orientation = orientationIn(content.subarray(content.toString('latin1', 0, 4) === 'Exif' ? 6 : 0));
      if (orientation === 1) changes.remove(at, end);
      else await changes.replace(at, end, exifChunk(orientation));
    } else if (!needed.has(type)) changes.remove(at, end);
    at = end;
  }
  if (!shown) throw new FormatError('the WebP file contains no image');
  if (flags) {
    const value = (flags.value & ~(xmpFlag | exifFlag)) | (orientation === 1 ? 0 : exifFlag);
    await changes.replace(flags.at, flags.at + 1, Buffer.from([value]));
  }
  const riffSize = Buffer.alloc(4);
  riffSize.writeUInt32LE(source.size - changes.removed - 8);
  await changes.replace(4, 8, riffSize);
  return turned(shown.width, shown.height, orientation);
}

/** Frames can have unknown chunks, which nobody expects there. */
async function checkFrame(source: ByteSource, from: number, to: number): Promise<void> {
  for (let at = from; at + 8 <= to;) {
    const start = await source.bytes(at, 8);
    if (!neededInFrame.has(start.toString('latin1', 0, 4)))
      throw new FormatError('a WebP frame has an unknown chunk');
    const length = start.readUInt32LE(4);
    at += 8 + length + (length % 2);
  }
}

function sizeIn(type: string, chunk: Buffer): PictureSize {
  if (chunk.length < 10) throw new FormatError('the WebP file is truncated');
  if (type === 'VP8X') return { width: chunk.readUIntLE(4, 3) + 1, height: chunk.readUIntLE(7, 3) + 1 };
  if (type === 'VP8 ')
    return { width: chunk.readUInt16LE(6) & 0x3fff, height: chunk.readUInt16LE(8) & 0x3fff };
  const bits = chunk.readUInt32LE(1);
  return { width: (bits & 0x3fff) + 1, height: ((bits >>> 14) & 0x3fff) + 1 };
}

function exifChunk(orientation: number): Buffer {
  const content = onlyOrientation(orientation);
  const start = Buffer.from('EXIF\0\0\0\0', 'latin1');
  start.writeUInt32LE(content.length, 4);
  return Buffer.concat([start, content]);
}
