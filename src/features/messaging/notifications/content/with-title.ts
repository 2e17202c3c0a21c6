import { isTakenFrom } from '../../../../model/threads.js';

/** Puts a message's title, if it has one, before its words. Returns at most `length` characters of the two. */
export function withTitle(title: string | undefined, words: string, length: number): string {
  if (title === undefined || isTakenFrom(words, title)) return words;
  return Array.from(words === '' ? title : `${title}: ${words}`)
    .slice(0, length)
    .join('');
}
