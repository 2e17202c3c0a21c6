import { TransferError, damaged } from './transfer-error.js';

export type LineFormat = {
  /** Maximum length of a line. */
  readonly lineBytes: number;
  /** Creates the error for a file of another kind. */
  readonly foreign: () => TransferError;
};

/** Yields lines with their line ends. Throws FOREIGN, TRUNCATED or DAMAGED. */
export async function* readLines(
  chunks: AsyncIterable<Uint8Array>,
  { lineBytes, foreign }: LineFormat,
): AsyncGenerator<Buffer> {
  let rest = Buffer.alloc(0);
  let number = 1;
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([rest, chunk]);
    let start = 0;
    for (let end = bytes.indexOf(0x0a); end >= 0; end = bytes.indexOf(0x0a, start)) {
      yield bytes.subarray(start, end + 1);
      start = end + 1;
      number += 1;
    }
    rest = bytes.subarray(start);
    if (rest.length > lineBytes) throw number === 1 ? foreign() : damaged(number, 'is too long');
  }
  if (rest.length > 0 || number === 1) throw number === 1 ? foreign() : truncated();
}

export function truncated(): TransferError {
  return new TransferError('TRUNCATED', 'is truncated: the end of the file is missing');
}
