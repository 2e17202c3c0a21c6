import type { SyntaxNode } from '@lezer/common';
import { parser, type BlockContext, type LeafBlock, type Line } from '@lezer/markdown';
import { withFormulas } from './formulas.js';
import { isListItem, listMarker } from './list-marker.js';
import type { Span } from './markup-node.js';
import { fenceInfo } from './pasted-code.js';
import { matchAt } from './source-cursor.js';

// Lezer finds the blocks of a text. It reads a copy of the same length, in which the signs that mean nothing in a chat
// are masked, and those of word processors are Markdown's. Only offsets are taken from its tree.

const masked = 'x';
const maskedCode = '\ufffc';
/** Quotes and items that begin on one line, and the last column of their signs. Both bound the depth of the tree. */
const maxSigns = 8;
const maxColumn = 40;
/** Quotes and items that a text can open, and one more for so many characters. They are the most costly nodes. */
const maxContainers = 1_000;
const charactersPerContainer = 32;
/** Lezer reads an unfinished definition of a link again with each line. */
const maxDefinitionLength = 500;

const containerSign = /([ \t\r]*)(?:>|(?:[-+*]|\d{1,9}[.)])(?![^ \t\r]))/y;
const rule = /^[ \t>]{0,8}([-*])(?:[ \t]*\1){2,}[ \t\r]*$/;
/** Arrows, faces and comparisons, such as `>:(` and `>5`. */
const notQuoted = /^ {0,3}>[^\s>@"'“„«*`#[\p{L}]/u;
/** A line of a crontab, or the end of a merge conflict. */
const scheduleOrConflict = /^(?:\*(?: [\d*][\d,/-]*){4} +[^\s*]|>{7} \S)/;

/** Lezer without its rules for text within lines. */
export const bareParser = parser.configure({
  remove: [
    'HTMLBlock',
    'Escape',
    'Entity',
    'InlineCode',
    'HTMLTag',
    'Emphasis',
    'HardBreak',
    'Link',
    'Image',
    'LinkEnd',
  ],
});
const blockParser = bareParser.configure({
  parseBlock: [{ name: 'ChatLines', endLeaf: endsParagraph }],
  parseInline: [{ name: 'Skip', parse: (cx) => cx.end }],
});

/** `code`: blocks that are already known. Each becomes a word of a paragraph. */
export function parseBlocks(text: string, code: readonly Span[]): SyntaxNode {
  let copy = '';
  for (const { from, to } of code) copy += text.slice(copy.length, from) + maskedCode.repeat(to - from);
  copy += text.slice(copy.length);
  copy = withFormulas(copy, (formula) => formula.replace(/(?<=\n)([ \t]*)[^\s]/g, `$1${masked}`));
  copy = copy.replace(/(?:^[-+]? .*\r?\n?){2,}/gm, withoutChanges);
  // A single plus adds or agrees.
  if (copy.match(/^\+ /gm)?.length === 1) copy = copy.replace(/^\+(?= (?!\[[ xX]\]))/m, masked);
  const lines = copy.split('\n');
  const isAlone = !text.trim().includes('\n');
  const budget = { containers: maxContainers + text.length / charactersPerContainer };
  let isRow = false;
  const normal = lines.map((line, i) => {
    if (line === '') {
      isRow = false;
      return line;
    }
    const [above = '', below = ''] = [lines[i - 1], lines[i + 1]];
    isRow = line.trim().includes('\t') && (isRow || (!isListItem(line) && /^\S.*\t/.test(below)));
    if (isRow && !/^[ >]/.test(line)) return maskAt(line, 0);
    if (isPlain(line, above, isAlone)) return maskAt(line, line.search(/\S/));
    return withinBounds(withMarkdownMarker(line, isAlone), above, budget);
  });
  return blockParser.parse(normal.join('\n')).topNode;
}

/** Lines with `-` and `+` in one column are changes, or pros and cons. Bullets would hide which is which. */
function withoutChanges(lines: string): string {
  // An item can contain a fenced diff.
  const signs = /```|~~~/.test(lines) ? /^[-+](?= )/gm : /^ *[-+](?= )/gm;
  const starts = new Set(lines.match(signs));
  const hasBoth = [...starts].some((start) => start.endsWith('+') && starts.has(start.replace('+', '-')));
  return hasBoth ? lines.replace(signs, (start) => start.slice(0, -1) + masked) : lines;
}

/** Whether the sign that begins a line is only text. */
function isPlain(line: string, above: string, isAlone: boolean): boolean {
  if (scheduleOrConflict.test(line)) return true;
  if (notQuoted.test(line)) return !/^ {0,3}> /.test(above);
  if (isAlone && /^\s*(?:[-+*]|\d+[.)])(?!\S| \[[ xX]\] )/.test(line)) return !rule.test(line);
  if (/^(?:--?|==?)\s*$/.test(line)) return /^\S/.test(above) && !listMarker.test(above);
  const info = /^\s*(?:`{3,}|~{3,}(?!~| ?\w[^~]*$))(.*)/.exec(line)?.[1];
  return info !== undefined && !fenceInfo.test(info);
}

function withMarkdownMarker(line: string, isAlone: boolean): string {
  const [quotes = ''] = /^(?:> ?)*/.exec(line) ?? [];
  const [, space = '', sign] = listMarker.exec(line.slice(quotes.length)) ?? [];
  if (sign === undefined || isAlone || /^[-*\d]/.test(sign)) return line;
  const marker = sign.length === 1 ? '-' : '1.'.padEnd(sign.length);
  const start = quotes + space + marker;
  // Further space behind a marker would begin indented code.
  return `${start} ${line.slice(start.length + 1)}`;
}

function withinBounds(line: string, above: string, budget: { containers: number }): string {
  for (let at = 0, column = 0, count = 1; ; count += 1) {
    const [sign, space = ''] = matchAt(containerSign, line, at) ?? [];
    if (sign === undefined) return line;
    column += sign.replaceAll('\t', '    ').length;
    const continuesQuote = sign.endsWith('>') && above.startsWith(line.slice(0, at + sign.length));
    if (!continuesQuote) budget.containers -= 1;
    if (count > maxSigns || column > maxColumn || budget.containers < 0)
      return rule.test(line) ? line : maskAt(line, at + space.length);
    at += sign.length;
  }
}

function maskAt(line: string, at: number): string {
  return line.slice(0, at) + masked + line.slice(at + 1);
}

function endsParagraph(cx: BlockContext, line: Line, leaf: LeafBlock): boolean {
  // The number of blocks that the line continues. Lezer's types leave it out.
  const { depth } = line as Line & { readonly depth: number };
  // A line without `>` or indentation is the answer to the quote or list above it.
  if (depth < cx.depth && (line.indent <= line.baseIndent || cx.parentType(depth).name === 'Blockquote'))
    return true;
  const words = line.text.slice(line.pos);
  // Only a single line can be underlined.
  if (/^(?:-+|=+)\s*$/.test(words)) return leaf.content.includes('\n') || leaf.content.includes(maskedCode);
  if (listMarker.test(words) && listMarker.test(cx.peekLine())) return true;
  return leaf.parsers.length > 1 && leaf.content.length > maxDefinitionLength;
}
