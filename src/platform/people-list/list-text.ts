import { EncodingError, decodeText } from '../text/decode-text.js';
import { normalized } from '../text/normalized.js';

/** A list that can't be understood. The message is for the person who has it. */
export class TableError extends Error {
  override readonly name = 'TableError';
}

/** The first bytes of a zip file, such as .xlsx and .ods, and of the older .xls. */
const workbookStarts = ['504b0304', 'd0cf11e0'];

/** Decodes a list, and ends its lines with \n. Throws TableError. */
export function listText(bytes: Buffer): string {
  if (workbookStarts.includes(bytes.toString('hex', 0, 4)))
    throw new TableError('this is a spreadsheet workbook. Save it as "CSV UTF-8" and import that file.');
  // A file that was changed on another system can mix line ends.
  return decode(bytes)
    .replace(/^\ufeff/, '')
    .replaceAll(/\r\n?/g, '\n');
}

/** With ordinary spaces, and with accents joined to their letters. Not for passwords. */
export function tidy(text: string): string {
  return normalized(text.replaceAll(/\p{Zs}/gu, ' '));
}

function decode(bytes: Buffer): string {
  try {
    return decodeText(bytes);
  } catch (cause) {
    if (!(cause instanceof EncodingError)) throw cause;
    throw new TableError(`${cause.message} In a spreadsheet, choose "CSV UTF-8".`, { cause });
  }
}
