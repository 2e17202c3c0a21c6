import { isMirrored } from '../../i18n/language.js';

/** Characters of scripts that are written from right to left. */
const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * Keeps a name or a text apart from what surrounds it in a plain text, such as a notification: otherwise one that is
 * written in the other direction changes the order. Usually only names from right to left are marked, because some systems
 * show the marks as boxes.
 */
export function isolated(text: string): string {
  return isMirrored || rightToLeft.test(text) ? `\u2068${text}\u2069` : text;
}

/** Removes control characters and direction overrides. Line ends and the marks of `isolated` stay. */
export function withoutOverrides(text: string): string {
  return text.replace(/(?!\n)[\p{Cc}\u202a-\u202e]/gu, '');
}
