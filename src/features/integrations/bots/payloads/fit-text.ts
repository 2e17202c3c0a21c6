import { stripVTControlCharacters } from 'node:util';
import { maxTextBytes } from '../../../../model/limits.js';
import { parseMarkup } from '../../../../model/markup/parse-markup.js';

const cut = '\n… (shortened)';

/** Removes the colour codes that the output of programs has, and shortens a text to fit: a part of an alert is better than none. */
export function fitText(whole: string, maxBytes = maxTextBytes): string {
  const text = stripVTControlCharacters(whole.slice(0, 4 * maxTextBytes))
    .replaceAll('\0', '')
    .toWellFormed()
    // The spaces before an item give its level in the list.
    .replace(/^(?! +(?:•|\d+\.) )\s+/, '')
    .trimEnd();
  if (text === '') return '';
  if (whole.length <= 4 * maxTextBytes && Buffer.byteLength(text) <= maxBytes) return text;
  // The longest fence closes any block.
  const fences = Array.from(text.matchAll(/`{4,20}/g), ([fence]) => fence.length);
  const closing = `\n${'`'.repeat(Math.max(3, ...new Set(fences)))}`;
  const bytes = new Uint8Array(maxBytes - Buffer.byteLength(closing + cut));
  const kept = text.slice(0, new TextEncoder().encodeInto(text, bytes).read);
  // The note belongs below a block, not into its code.
  const isInBlock = parseMarkup(kept + closing).at(-1)?.kind === 'block';
  return kept + (isInBlock ? closing : '') + cut;
}

/** Adds a line below a text that fits. The text is shortened if both don't fit. */
export function withNote(text: string, note: string): string {
  if (note === '' || text === '') return text || note;
  return `${fitText(text, maxTextBytes - Buffer.byteLength(note) - 2)}\n\n${note}`;
}

/** Whether `fitText` has shortened it. */
export function isShortened(text: string): boolean {
  return text.includes(cut);
}
