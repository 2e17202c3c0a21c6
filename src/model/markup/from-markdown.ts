import { locatedNodes, signsOf } from './markup-node.js';
import { parseMarkup } from './parse-markup.js';

/** Turns Markdown into Holdfast's markup, in which `*italic*` would be bold. */
export function fromMarkdown(text: string): string {
  if (!text.includes('*')) return text;
  const characters = text.split('');
  for (const { node, from, to } of locatedNodes(parseMarkup(text))) {
    if (node.kind !== 'bold' || signsOf(node)[0] !== '*') continue;
    characters[from] = '_';
    characters[to - 1] = '_';
  }
  return characters.join('');
}

/** Changes the parts of a Markdown text that are neither code nor addresses. */
export function withProse(text: string, change: (prose: string) => string): string {
  let changed = '';
  let at = 0;
  for (const { node, from, to } of locatedNodes(parseMarkup(text))) {
    const isAddress = node.kind === 'link' || (node.kind === 'mark' && node.text.startsWith(']('));
    if (node.kind !== 'code' && node.kind !== 'block' && !isAddress) continue;
    changed += change(text.slice(at, from)) + text.slice(from, to);
    at = to;
  }
  return changed + change(text.slice(at));
}
