import { isUtf8 } from 'node:buffer';

/** A text file is neither UTF-8 nor UTF-16 with a byte order mark. The message is for its owner. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError';
}

/** Decodes a file in UTF-8, or in UTF-16 with a byte order mark. Throws EncodingError. */
export function decodeText(bytes: Buffer): string {
  const decoder = strictDecoder(bytes);
  try {
    return decoder.decode(bytes);
  } catch (cause) {
    const line = decoder.encoding === 'utf-8' ? `line ${firstUnreadable(bytes)}: ` : '';
    const message = `${line}the text is not encoded as UTF-8 or UTF-16. Save the file as UTF-8.`;
    throw new EncodingError(message, { cause });
  }
}

/** For a file that starts with these bytes. Throws EncodingError. */
export function strictDecoder(start: Buffer): InstanceType<typeof TextDecoder> {
  // Such a file can be valid UTF-8, with a null character beside each letter.
  if (start.subarray(0, 2).includes(0))
    throw new EncodingError(
      'the file is not text, or is UTF-16 without a byte order mark. Save the file as UTF-8.',
    );
  return new TextDecoder(encodingOf(start), { fatal: true });
}

/** UTF-8, unless a byte order mark says otherwise. */
export function encodingOf([first, second]: Buffer): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

function firstUnreadable(bytes: Buffer): number {
  for (let [line, start] = [1, 0]; ; line += 1) {
    const end = bytes.indexOf('\n', start);
    if (end < 0 || !isUtf8(bytes.subarray(start, end))) return line;
    start = end + 1;
  }
}
