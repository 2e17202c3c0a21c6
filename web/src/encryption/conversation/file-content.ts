// Reads the content of a file that no server may see. The patterns match bytes, which are decoded as one character each.

const signatures: readonly (readonly [pattern: RegExp, type: string])[] = [
  [/^\xff\xd8\xff/, 'image/jpeg'],
  [/^\x89PNG/, 'image/png'],
  [/^GIF8[79]a/, 'image/gif'],
  [/^RIFF.{4}WEBP/s, 'image/webp'],
  [/^(II\*\0|MM\0\*)/, 'image/tiff'],
  [/^.{4}ftypavi[fs]/s, 'image/avif'],
  [/^.{4}ftyp(hei[cxms]|hev[cx]|m[is]f1)/s, 'image/heic'],
  [/^.{4}ftypM4[AB]/s, 'audio/mp4'],
  [/^.{4}(ftypqt|(moov|mdat|wide)[^ -~])/s, 'video/quicktime'],
  // Safari's recordings have the brand of a video.
  [/^.{4}ftyp(?=.*moov)(?=.*soun)(?!.*vide)/s, 'audio/mp4'],
  [/^.{4}ftyp/s, 'video/mp4'],
  [/^.\x45\xdf\xa3/, 'video/webm'],
  [/^OggS/, 'audio/ogg'],
  [/^RIFF.{4}WAVE/s, 'audio/wav'],
  [/^fLaC/, 'audio/flac'],
  [/^(ID3[^ -~]|\xff[\xf2\xf3\xfa\xfb])/, 'audio/mpeg'],
  [/^%PDF-/, 'application/pdf'],
];
const headBytes = 2_048;

/** HTML and SVG are plain text, so nothing runs them. */
export function typeOf(bytes: Uint8Array): string {
  const head = bytes.subarray(0, headBytes);
  const letters = lettersOf(head);
  return (
    signatures.find(([pattern]) => pattern.test(letters))?.[1] ??
    (isText(head) ? 'text/plain' : 'application/octet-stream')
  );
}

/** Whether an image may have Exif, XMP or IPTC data, which can include the place where it was taken. */
export function hasImageDetails(bytes: Uint8Array, type: string): boolean {
  return (
    type === 'image/tiff' ||
    contains(bytes, /Exif|eXIf|EXIF|xmpmeta|adobe\.xmp|ns\.adobe\.com|Raw profile|Photoshop 3/)
  );
}

/** Blanks the metadata of an MP4 or QuickTime file without moving anything. Undefined if a place could remain. */
export function withoutMovieDetails(original: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> | undefined {
  if (!/^(ftyp|moov|mdat|wide)/.test(lettersOf(original.subarray(4, 8))))
    return contains(original, /LOCATION/) ? undefined : original;
  const bytes = original.slice();
  return blankBoxes(bytes) ? bytes : undefined;
}

/** False if the boxes are damaged, or if a track records positions. Format: ISO 14496-12. */
function blankBoxes(bytes: Uint8Array): boolean {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 0; at + 8 <= bytes.length;) {
    const stated = view.getUint32(at);
    const header = stated === 1 && at + 16 <= bytes.length ? 16 : 8;
    const size = header === 16 ? Number(view.getBigUint64(at + 8)) : stated || bytes.length - at;
    if (size < header || at + size > bytes.length) return false;
    const name = lettersOf(bytes.subarray(at + 4, at + 8));
    const content = bytes.subarray(at + header, at + size);
    if (['udta', 'meta', 'uuid', 'sefd'].includes(name)) {
      bytes.set(new TextEncoder().encode('free'), at + 4);
      content.fill(0);
    } else if ((name === 'moov' || name === 'trak') && !blankBoxes(content)) return false;
    else if (name === 'mdia' && contains(content, /gpmd|camm|location\.ISO6709/)) return false;
    at += size;
  }
  return true;
}

function isText(head: Uint8Array): boolean {
  try {
    // `stream` allows a character that is cut off at the end.
    return !new TextDecoder('utf-8', { fatal: true }).decode(head, { stream: true }).includes('\0');
  } catch {
    return false;
  }
}

/** `pattern`: only of ASCII letters. */
function contains(bytes: Uint8Array, pattern: RegExp): boolean {
  return pattern.test(new TextDecoder('latin1').decode(bytes));
}

function lettersOf(bytes: Uint8Array): string {
  return String.fromCodePoint(...bytes);
}
