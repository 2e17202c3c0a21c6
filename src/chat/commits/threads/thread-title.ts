import { firstWords } from '../../../model/markup/plain-text.js';
import { isVisible, validateTitle } from '../../people/profile-text.js';
import { toFile } from '../../tables/attached-file.js';
import type { MessageRecord } from '../../tables/message-record.js';

/** Number of characters of a title that is taken from a text. */
const takenLength = 60;

/** The title as it is stored; '': none. Throws TITLE_TOO_LONG or TITLE_INVALID. */
export function checkedTitle(given = ''): string {
  const title = given.trim();
  if (!isVisible(title)) return '';
  validateTitle(title);
  return title;
}

/** A title for a message that has none, in a group with topics. Webhooks and many bots give none. */
export function titleFrom({ text, files }: Pick<MessageRecord, 'text' | 'files'>): string {
  const name = files.map(toFile).find(({ kind }) => !kind)?.name ?? '';
  const words = Array.from(firstWords((text ?? '') || name, takenLength + 1));
  const start = words
    .slice(0, takenLength)
    .join('')
    .toWellFormed()
    .replaceAll(/\p{Cc}/gu, '')
    .trim();
  if (!isVisible(start)) return '…';
  // Where the text goes on, end with a whole word.
  return words.length > takenLength ? `${start.replace(/ \S{0,20}$/u, '')}…` : start;
}
