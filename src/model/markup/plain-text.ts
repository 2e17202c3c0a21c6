import { shownText, standsAlone } from './markup-node.js';
import type { AnyNode } from './markup-node.js';
import { parseMarkup } from './parse-markup.js';

/**
 * The words of a text on one line, without formatting. Returns at least the first `length` characters, if
 * there are so many.
 */
export function plainTextOf(text: string, length: number): string {
  const words = parseMarkup(text).map(wordsOf).join('').replace(/\s+/g, ' ').trim();
  return words.slice(0, length * 4).replace(/[ \ud800-\udbff]$/, '');
}

/** The same, with at most `length` characters. */
export function firstWords(text: string, length: number): string {
  return Array.from(plainTextOf(text, length)).slice(0, length).join('');
}

function wordsOf(node: AnyNode): string {
  if (node.kind === 'task') return node.checked ? '☑ ' : '☐ ';
  if (node.kind === 'number') return `${node.shown} `;
  if (node.kind === 'rule') return ' — ';
  if ('text' in node) return shownText([node]);
  if (node.kind === 'row') return `${node.parts.map(wordsOf).join(' · ')} `;
  const words = node.parts.map(wordsOf).join('');
  if (node.kind === 'labelled' && words.trim() === '') return node.href;
  if (node.kind === 'item')
    return node.isNumbered || node.parts.some(({ kind }) => kind === 'task') ? `${words} ` : `- ${words} `;
  return standsAlone(node) ? ` ${words} ` : words;
}
