import type { SyntaxNode } from '@lezer/common';
import type { MarkupNode } from './markup-node.js';
import { fenceInfo, languageOf, type PastedCode } from './pasted-code.js';
import { lineEnd, type SourceCursor } from './source-cursor.js';

// The first and the last part of each block are marks: its fences, which can be empty.

export function readPastedCode({ language, code, to }: PastedCode, source: SourceCursor): MarkupNode {
  const parts = [source.mark(code.from)];
  source.show(parts, code.to);
  parts.push(source.mark(to));
  return { kind: 'block', language, parts };
}

/** Reads fenced or indented code. Each line loses the indentation of the fence. */
export function readCode(node: SyntaxNode, source: SourceCursor): MarkupNode {
  const { text } = source;
  const info = node.getChild('CodeInfo');
  const column = node.name === 'FencedCode' ? columnOf(text, node.from) : 0;
  const pieces = node.getChildren('CodeText');
  // Other words than a language are the first line of the code.
  const words = info && !fenceInfo.test(text.slice(info.from, info.to)) ? info : undefined;
  const parts = [source.mark((words ?? pieces[0] ?? node).from)];
  if (words) source.show(parts, lineEnd(text, words.to) + 1);
  for (const { from, to } of pieces) {
    source.hide(parts, from);
    for (const line of column === 0 ? [] : source.peek(to).split('\n')) {
      const start = source.at;
      const indent = line.startsWith(' ')
        ? Math.min(line.search(/[^ ]|$/), column - columnOf(text, start))
        : 0;
      source.hide(parts, start + indent);
      source.show(parts, Math.min(to, start + line.length + 1));
    }
    source.show(parts, to);
  }
  parts.push(source.mark(node.to));
  return { kind: 'block', language: info && !words ? languageOf(text.slice(info.from, info.to)) : '', parts };
}

/**
 * Whether Lezer's code is shown as code. Empty fences are not. Neither is pasted text that happens to be indented: at the
 * beginning of a message, or below other indented lines.
 */
export function isCode(node: SyntaxNode, text: string): boolean {
  if (node.name === 'FencedCode')
    return node.getChildren('CodeText').some(({ from, to }) => text.slice(from, to).trim() !== '');
  if (node.parent?.name !== 'Document') return true;
  const above = node.prevSibling;
  return (
    above !== null && !(above.name === 'Paragraph' && /\n(?: {2}|\t)/.test(text.slice(above.from, above.to)))
  );
}

export function columnOf(text: string, at: number): number {
  return at === 0 ? 0 : at - text.lastIndexOf('\n', at - 1) - 1;
}
