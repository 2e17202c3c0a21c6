import { CodeSpans } from './code-spans.js';
import { listMarker } from './list-marker.js';
import type { Span } from './markup-node.js';
import { lineEnd, matchAt } from './source-cursor.js';

// Finds the blocks of code that Markdown does not know: unified diffs without a fence, and fences that share a line
// with other text, as people type them in chats. Regular fences are skipped.

export type PastedCode = Span & { readonly language: string; readonly code: Span };

/** What can follow a fence without being code: a language, and the attributes of documentation tools. */
export const fenceInfo =
  /^[ \t]*(?:\{[\w.]+\}|[\w+#.-]+(?:(?<=[a-z])(?:,[a-z][\w,]*|:[\w/-]*\.[\w./-]+)| ?\{[\d, -]+\}|(?: +(?:(?:title|filename|startline|linenums|hl_lines)=(?:"[^"`]*"|'[^'`]*'|[^\s"'`]+)|showLineNumbers))+)?|(?![ \t]))\s*$/;
const beforeFence = /^[ \t]*(?:(?:[-+*•]|\d{1,9}[.)])[ \t]+(?:> ?)*){0,8}$/;
const diffStart =
  /diff --git \S+ \S|@@ -\d+(?:,\d+)? \+\d+(?:,\d+)? @@|@@(?: .*)?\r?\n[-+ ]|--- \S.*\r?\n\+\+\+ \S/y;
const diffLine =
  /^(?:[-+ \t]|\\ |@@|diff -|index [\da-f]+[.,]|(?:old|new|deleted) (?:file )?mode |(?:dis)?similarity index |(?:rename|copy) (?:from|to) |Binary files )/;

/** Masks the tildes with which compilers and titles underline a line. As a fence, they would take the rest of the text. */
export function withoutUnderlines(text: string): string {
  let open = '';
  return text.replace(/^[-+*>\d.) \t]*(~{3,}).*/gm, (line, sign: string, at: number) => {
    const isBare = line.trim() === sign;
    if (open !== '') {
      if (line.trimEnd().endsWith(open)) open = '';
    } else if (isBare && matchAt(/(?<=\S[ \t\r]*\n)/y, text, at) && !isRepeated(line, text, at))
      return line.replace('~', 'x');
    else if (!line.includes('~^')) open = sign;
    return line;
  });
}

function isRepeated(line: string, text: string, at: number): boolean {
  return matchAt(new RegExp(`^${line.trimEnd()}[ \t]*$`, 'gm'), text, at + line.length) !== null;
}

export function pastedCodeIn(text: string): readonly PastedCode[] {
  if (!/```|^(?:@@|diff --git|\+\+\+ )/m.test(text)) return [];
  const found: PastedCode[] = [];
  const fences = new Fences(text);
  let previous = '';
  for (let start = 0, at = 0; at < text.length;) {
    const end = lineEnd(text, at);
    const line = text.slice(start, end);
    if (at === start && matchAt(diffStart, text, at)) {
      const code = { from: at, to: diffEnd(text, at) };
      found.push({ ...code, language: 'diff', code });
      at = code.to;
    } else if (!/^\s*[>|]/.test(line)) {
      const spans = new CodeSpans(line);
      for (const { 0: sign, index } of line.matchAll(/\\`(?!``)|`+|~{3,}/g)) {
        if (start + index < at || sign.startsWith('\\')) continue;
        const spanEnd =
          sign.startsWith('`') && sign.length !== 3 ? spans.endOf(index, sign.length) : undefined;
        if (spanEnd !== undefined) at = start + spanEnd;
        else if (sign.length >= 3) {
          const block = fences.read({
            from: start + index,
            sign,
            before: line.slice(0, index),
            end,
            previous,
          });
          if ('code' in block) found.push(block);
          at = block.to;
        }
      }
    }
    previous = line;
    at = Math.max(at, end + 1);
    start = at === end + 1 ? at : text.lastIndexOf('\n', at - 1) + 1;
  }
  return found;
}

/** Editors strip the space of an empty context line, so a hunk that still lacks lines continues after one. */
function diffEnd(text: string, from: number): number {
  let end = from;
  let missing = 0;
  for (let at = from; at < text.length;) {
    const line = text.slice(at, lineEnd(text, at));
    at += line.length + 1;
    if (diffLine.test(line)) end = at - 1;
    else if (line.trim() !== '' || missing <= 0) break;
    if (line.startsWith('@@')) missing = Number(/^@@ -\d+,(\d+)/.exec(line)?.[1] ?? 1);
    else if (!line.startsWith('+')) missing -= 1;
  }
  return end;
}

/** `before`: the text before it on its line. `end`: of that line. `previous`: the line above. */
type Opening = {
  readonly from: number;
  readonly sign: string;
  readonly before: string;
  readonly end: number;
  readonly previous: string;
};

class Fences {
  private readonly text: string;
  /** The offset of the last line that is only a fence. */
  private readonly lastBare: number;

  constructor(text: string) {
    this.text = text;
    this.lastBare = Array.from(text.matchAll(/^[ \t>]*`{3,}[ \t]*$/gm)).at(-1)?.index ?? -1;
  }

  /** The block that a fence opens, or else where the search goes on. */
  read({ from, sign, before, end, previous }: Opening): PastedCode | { readonly to: number } {
    const { text } = this;
    const after = from + sign.length;
    const isFirst = before.length < 80 && beforeFence.test(before);
    if (sign.startsWith('~')) {
      if (!isFirst || text.slice(after, end).includes('~')) return { to: after };
      const close = text.indexOf(sign, end);
      return { to: close < 0 ? text.length : close + sign.length };
    }
    const hasInfo = fenceInfo.test(text.slice(after, end));
    const isRegular = isFirst && hasInfo;
    const close = isRegular ? this.closing(sign, end) : text.indexOf('```', after);
    if (close < 0) return { to: isRegular ? text.length : after };
    // A sentence about fences does not take the opening of the next block.
    if (!isRegular && matchAt(/(?<=\n *)`+\w+\r?\n/y, text, close) && close < this.lastBare)
      return { to: after };
    let to = close;
    while (text[to] === '`') to += 1;
    const start = hasInfo ? end + 1 : after;
    const code = text.slice(start, close).replace(/\r?\n[ \t]*$/, '');
    const leavesItem =
      before !== '' &&
      (before.trim() !== '' || listMarker.test(previous)) &&
      /\n\S/.test(text.slice(end, to));
    if (!/[^\s`]/.test(code) || (isRegular && this.isBare(close) && !leavesItem)) return { to };
    const language = hasInfo ? languageOf(text.slice(after, end)) : '';
    return { from, to, language, code: { from: start, to: start + code.length } };
  }

  /** Code can contain fences, in strings and comments, if a regular one closes it. */
  private closing(sign: string, from: number): number {
    const { text } = this;
    for (let at = text.indexOf(sign, from); at >= 0; at = text.indexOf(sign, lineEnd(text, at))) {
      if (at > this.lastBare) return at;
      const before = text.slice(text.lastIndexOf('\n', at) + 1, at);
      if (this.isBare(at)) return at;
      const rest = text.slice(at + 3, lineEnd(text, at));
      if (before === '' ? rest.startsWith(' ') : rest.trim() === '' && /[^-+*/#!>\s]/.test(before)) return at;
    }
    return -1;
  }

  private isBare(at: number): boolean {
    return matchAt(/(?<=\n[ \t>]*)`+[ \t]*$/my, this.text, at) !== null;
  }
}

export function languageOf(info: string): string {
  return /[\w+#.-]+/.exec(info)?.[0] ?? '';
}
