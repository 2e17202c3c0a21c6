import { printable } from '../../../../model/printable.js';

/** Direction marks and hints for line breaks. They are common in ordinary text, so escapes would spoil it. */
const dropped = /[\p{Bidi_Control}\u00ad\u200b\u2060]/gu;
/** `printable` changes no text without these. It is too slow to run for each device of a large group. */
const unusual = /[\p{C}\p{M}\p{Default_Ignorable_Code_Point}]/u;

/** A name or a text for a notification. It can't add lines, reorder what follows, or control a terminal. */
export function oneLine(text: string): string {
  const line = text
    .replace(dropped, '')
    .replace(/[\s\u0085]+/g, ' ')
    .trim();
  return unusual.test(line) ? printable(line) : line;
}
