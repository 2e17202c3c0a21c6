/** A text file is neither UTF-8 nor UTF-16. The message is for its owner. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError';
}

/**
 * Decodes a file in UTF-8 or UTF-16, with or without a byte-order mark. Its first character must be ASCII.
 * Throws EncodingError.
 */
export function decodeText(bytes: Buffer): string {
  const encoding = encodingOf(bytes);
  const read = (part: Buffer) => new TextDecoder(encoding, { fatal: true }).decode(part);
  try {
    return read(bytes);
  } catch (cause) {
    const line = encoding === 'utf-8' ? `${firstUnreadable(bytes, read)}: ` : '';
    const message = `${line}the text is not encoded as UTF-8 or UTF-16. Save the file as UTF-8.`;
    throw new EncodingError(message, { cause });
  }
}

/** For a file whose first character is ASCII, which also reveals UTF-16 without a byte-order mark. */
export function encodingOf([first, second]: Buffer): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
}

function firstUnreadable(bytes: Buffer, read: (part: Buffer) => string): string {
  let line = 1;
  for (let start = 0; start < bytes.length; line += 1) {
    const end = bytes.indexOf('\n', start);
    const part = bytes.subarray(start, end < 0 ? bytes.length : end);
    try {
      read(part);
    } catch {
      return `line ${line}`;
    }
    start += part.length + 1;
  }
  return `line ${line}`;
}
