import type { MarkupNode } from './markup-node.js';

/** Makes nodes of plain words, such as mentions. Together they must be these words. */
export type WordReader = (words: string) => readonly MarkupNode[];

export const asText: WordReader = (text) => (text === '' ? [] : [{ kind: 'text', text }]);

/** Hands out each character of a text once and in order, so that a tree made of them loses nothing. */
export class SourceCursor {
  readonly text: string;
  at = 0;

  constructor(text: string) {
    this.text = text;
  }

  peek(to: number): string {
    return this.text.slice(this.at, Math.max(this.at, to));
  }

  take(to: number): string {
    const taken = this.peek(to);
    this.at += taken.length;
    return taken;
  }

  /** The mark can be empty. */
  mark(to: number): MarkupNode {
    return { kind: 'mark', text: this.take(to) };
  }

  hide(parts: MarkupNode[], to: number): void {
    if (to > this.at) parts.push(this.mark(to));
  }

  show(parts: MarkupNode[], to: number, read: WordReader = asText): void {
    if (to <= this.at) return;
    for (const node of read(this.take(to))) {
      const last = parts.at(-1);
      if (node.kind === 'text' && last?.kind === 'text')
        parts[parts.length - 1] = { kind: 'text', text: last.text + node.text };
      else parts.push(node);
    }
  }
}

/** The match of a sticky pattern at an offset, or the first match of a global one from there on. */
export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

export function lineEnd(text: string, at: number): number {
  const end = text.indexOf('\n', at);
  return end < 0 ? text.length : end;
}
