import { FormatError, type ByteSource } from './byte-source.js';
import type { Changes } from './changes.js';
import type { PictureSize } from './picture-size.js';

const [extension, image, trailer] = [0x21, 0x2c, 0x3b];
const [control, application] = [0xf9, 0xff];
/** How often an animation is repeated, and the colour profile. */
const neededApplications = ['NETSCAPE2.0', 'ANIMEXTS1.0', 'ICCRGBG1012'];

/**
 * Keeps the frames and how they are shown. Removes comments, texts and the data of programs, and what follows
 * the picture's end. Format: GIF89a.
 */
export async function cleanGif(source: ByteSource, changes: Changes): Promise<PictureSize> {
  const { size } = source;
  const screen = await source.bytes(6, 7);
  const shown = { width: screen.readUInt16LE(0), height: screen.readUInt16LE(2) };
  let at = 13 + colourBytes(screen[4]);
  while (at < size) {
    const [kind, label] = await source.bytes(at, Math.min(2, size - at));
    if (kind === extension) {
      const end = await endOfBlocks(source, at + 2);
      if (label !== control && !(label === application && (await isNeeded(source, at + 2))))
        changes.remove(at, end);
      at = end;
    } else if (kind === image) {
      const descriptor = at + 10 <= size ? await source.bytes(at, 10) : undefined;
      // One byte before the data says how it is compressed.
      at = descriptor ? await endOfBlocks(source, at + 11 + colourBytes(descriptor[9])) : size;
    } else {
      // Decoders take anything else for the end.
      await changes.replace(at, size, Buffer.from([trailer]));
      break;
    }
  }
  if (shown.width === 0 || shown.height === 0) throw new FormatError('the GIF has no dimensions');
  return shown;
}

/** Size of the table of colours that these flags announce. */
function colourBytes(flags = 0): number {
  return (flags & 0x80) === 0 ? 0 : 3 * 2 ** ((flags & 7) + 1);
}

async function isNeeded(source: ByteSource, at: number): Promise<boolean> {
  if (at + 12 > source.size) return false;
  return neededApplications.includes((await source.bytes(at + 1, 11)).toString('latin1'));
}

/** Each block begins with its length. One without content is the last. */
async function endOfBlocks(source: ByteSource, from: number): Promise<number> {
  for (let at = from; at < source.size;) {
    const part = await source.some(at);
    let i = 0;
    for (; i < part.length; i += 1 + (part[i] ?? 0)) if (part[i] === 0) return at + i + 1;
    at += i;
  }
  return source.size;
}
