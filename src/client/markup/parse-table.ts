import type { MarkupNode, Mention } from './markup-node.js';
import { parseMarkup, sourceOf } from './parse-markup.js';

/** Parses a table that starts at one of these lines, which include their line breaks. `to`: the line after the table. */
export function tableAt(
  lines: readonly string[],
  at: number,
  mentions: readonly Mention[],
): { readonly piece: MarkupNode; readonly to: number } | undefined {
  if (!/[|\t]/.test(lines[at] ?? '')) return undefined;
  const [piece] = parseMarkup(lines.slice(at).join(''), mentions);
  return piece?.kind === 'table' ? { piece, to: at + sourceOf([piece]).split('\n').length } : undefined;
}
