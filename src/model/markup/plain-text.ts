import { shownText, standsAlone, type AnyNode, type Mention } from './markup-node.js';
import { parseMarkup } from './parse-markup.js';

/** The people whom a text mentions, and what to write after the @ for each. */
export type MentionNames = {
  readonly mentions: readonly Mention[];
  readonly nameOf: (person: Mention) => string;
};

/**
 * The words of a text on one line, without formatting. Returns at least the first `length` characters, if
 * there are so many.
 */
export function plainTextOf(text: string, length: number, names?: MentionNames): string {
  const words = parseMarkup(text, names?.mentions)
    .map((node) => wordsOf(node, names))
    .join('')
    .replace(/\s+/g, ' ')
    .trim();
  return words.slice(0, length * 4).replace(/[ \ud800-\udbff]$/, '');
}

/** The same, with at most `length` characters. */
export function firstWords(text: string, length: number, names?: MentionNames): string {
  return Array.from(plainTextOf(text, length, names))
    .slice(0, length)
    .join('');
}

function wordsOf(node: AnyNode, names: MentionNames | undefined): string {
  if (node.kind === 'mention' && names && !node.mention.everyone) {
    const name = names.nameOf(node.mention);
    if (name !== node.mention.username) return `@${name}`;
  }
  if (node.kind === 'task') return node.checked ? '☑ ' : '☐ ';
  if (node.kind === 'number') return `${node.shown} `;
  if (node.kind === 'rule') return ' — ';
  if ('text' in node) return shownText([node]);
  const parts = node.parts.map((part) => wordsOf(part, names));
  if (node.kind === 'row') return `${parts.join(' · ')} `;
  const words = parts.join('');
  if (node.kind === 'labelled' && words.trim() === '') return node.href;
  if (node.kind === 'item')
    return node.isNumbered || node.parts.some(({ kind }) => kind === 'task') ? `${words} ` : `- ${words} `;
  return standsAlone(node) ? ` ${words} ` : words;
}
