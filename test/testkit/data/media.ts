import type { ReadContent } from '../../../src/storage/blobs/read-content.js';

import sharp from 'sharp';

/** Stands in every place where a file can have private details. */
export const secret = 'SECRET PLACE';

/** A picture of 64 x 32 pixels, red on its left half and blue on its right, with a colour profile. */
export function picture({ orientation = 1, details = true, scale = 1 } = {}) {
  const [width, height] = [64 * scale, 32 * scale];
  const pixels = Buffer.alloc(width * height * 3);
  for (let i = 0; i < width * height; i += 1) pixels[i * 3 + (i % width < width / 2 ? 0 : 2)] = 255;
  const made = sharp(pixels, { raw: { width, height, channels: 3 } }).withIccProfile('p3');
  if (!details) return made;
  const exif = {
    IFD0: { Make: secret, Artist: secret },
    IFD3: { GPSLatitudeRef: 'N', GPSLatitude: '52/1 31/1 0/1' },
  };
  const xmp = `<x:xmpmeta xmlns:x="adobe:ns:meta/">${secret}</x:xmpmeta>`;
  return made.withExif(exif).withXmp(xmp).withMetadata({ orientation });
}

/** Reads from a buffer, in parts that end anywhere. */
export function readerOf(content: Uint8Array): ReadContent {
  return async function* read(from, to) {
    for (let at = from; at < to; at += 1_000)
      yield await Promise.resolve(content.subarray(at, Math.min(at + 1_000, to)));
  };
}
