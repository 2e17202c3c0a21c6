import { crc32 } from 'node:zlib';
import { FormatError, type ByteSource } from './byte-source.js';
import type { Changes } from './changes.js';
import { onlyOrientation, orientationIn, turned } from './exif.js';
import type { PictureSize } from './picture-size.js';

/** The picture, its frames and its colours. */
const needed = new Set(
  'IHDR PLTE IDAT IEND tRNS cHRM gAMA iCCP sBIT sRGB cICP mDCV cLLI bKGD hIST pHYs sPLT acTL fcTL fdAT'.split(
    ' ',
  ),
);

/**
 * Keeps the picture, its colours and its orientation. Removes texts, times and all other chunks, and what
 * follows the picture's end. Format: PNG, third edition.
 */
export async function cleanPng(source: ByteSource, changes: Changes): Promise<PictureSize> {
  const { size } = source;
  const header = await source.bytes(8, 16);
  if (header.toString('latin1', 4, 8) !== 'IHDR') throw new FormatError('the PNG has no header');
  const [width, height] = [header.readUInt32BE(8), header.readUInt32BE(12)];
  let orientation = 1;
  for (let at = 8; at < size;) {
    if (at + 12 > size) {
      changes.remove(at, size);
      break;
    }
    const start = await source.bytes(at, 8);
    const type = start.toString('latin1', 4, 8);
    if (!/^[A-Za-z]{4}$/.test(type)) throw new FormatError('the PNG has an invalid chunk');
    // A picture that was cut off ends in the middle of a chunk.
    const end = Math.min(at + 12 + start.readUInt32BE(), size);
    if (type === 'eXIf') {
      orientation = orientationIn(await source.bytes(at + 8, Math.max(0, end - at - 12)));
      if (orientation === 1) changes.remove(at, end);
      else await changes.replace(at, end, exifChunk(orientation));
    } else if (!needed.has(type)) {
      // Decoders may not ignore chunks with a capital letter.
      if (/^[A-Z]/.test(type)) throw new FormatError(`the PNG has an unknown chunk, ${type}`);
      changes.remove(at, end);
    }
    at = end;
    if (type !== 'IEND') continue;
    changes.remove(at, size);
    break;
  }
  return turned(width, height, orientation);
}

function exifChunk(orientation: number): Buffer {
  const content = Buffer.concat([Buffer.from('eXIf'), onlyOrientation(orientation)]);
  const chunk = Buffer.alloc(content.length + 8);
  chunk.writeUInt32BE(content.length - 4);
  content.copy(chunk, 4);
  chunk.writeUInt32BE(crc32(content), content.length + 4);
  return chunk;
}
