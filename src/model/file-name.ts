import { normalized } from '../platform/text/normalized.js';

/** Maximum length of a file's name, in bytes of UTF-8. */
export const maxFileNameBytes = 255;
/** Maximum number of files in a message. */
export const maxFiles = 10;

/** Line breaks and other control characters, and characters that change the direction of text. */
const unseen = /[\p{Cc}\p{Zl}\p{Zp}\u200e\u200f\u061c\u202a-\u202e\u2066-\u2069]/gu;

/**
 * The name under which a file is stored: without its folders, and without characters that would hide or change
 * a part of it. A name that is too long keeps its ending.
 */
export function cleanFileName(name: string): string {
  const base =
    name
      .toWellFormed()
      .split(/[/\\]/)
      .findLast((part) => part.trim() !== '') ?? '';
  const clean = normalized(base.replace(unseen, '').trim());
  if (clean === '' || /^\.+$/.test(clean)) return 'file';
  if (bytesOf(clean) <= maxFileNameBytes) return clean;
  const [, stem = clean, ending = ''] = /^(.+?)(\.[^.]{1,16})?$/su.exec(clean) ?? [];
  let kept = '';
  for (const character of stem) {
    if (bytesOf(kept + character + ending) > maxFileNameBytes) break;
    kept += character;
  }
  return kept + ending;
}

function bytesOf(text: string): number {
  return new TextEncoder().encode(text).length;
}
