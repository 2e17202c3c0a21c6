import {
  linkTargets,
  edgesFrom,
  namesIn,
  overlap,
  structuresIn,
  widened,
  type Line,
  type Span,
} from './format-positions.js';
import { listMarker } from './list-marker.js';
import { locatedNodes, signsOf, type LocatedNode } from './markup-node.js';
import { nodesOfLine } from './parse-line.js';
import { parseMarkup } from './parse-markup.js';

// Tells which formats a selected text has, and adds or removes their signs (docs/user/formatting.md). It asks the parser
// that shows messages, so a format counts as on exactly if readers will see it.

export type { Span };
export type WordFormat = 'bold' | 'italic' | 'strike' | 'code';
type LineFormat = 'quote' | 'bullets' | 'numbers';
export type Format = WordFormat | LineFormat | 'block';

export type Selected = Span & { readonly text: string };
/** Puts `text` in the place of the span. */
type Edit = Span & { readonly text: string };
/** One replacement, so that it is undone in one step, and what is selected afterwards. */
export type Formatting = Edit & { readonly selected: Span };

/** Formatted words with their signs, each of which has the length `sign`. */
type Pair = Span & { readonly kind: WordFormat; readonly sign: number };

export const signs: Readonly<Record<WordFormat, string>> = { bold: '*', italic: '_', strike: '~', code: '`' };

export function hasFormat(format: Format, selected: Selected): boolean {
  const isInBlock = blockAround(selected) !== undefined;
  if (format === 'block' || isInBlock) return format === 'block' && isInBlock;
  const lines = linesOf(format, selected);
  if (!isOfWords(format)) return lines.length > 0 && lines.every((line) => lineHas(format, line));
  const without = lines.filter((line) => !pairAround(format, line, selected));
  // Lines that can't have the format, such as `---`, don't count.
  return (
    without.length < lines.length && without.every((line) => withSigns(format, line, selected).length === 0)
  );
}

/** Removes a format if all that is selected has it, and adds it otherwise. Undefined if nothing changes. */
export function withFormatToggled(format: Format, selected: Selected): Formatting | undefined {
  const edits = editsFor(format, selected).toSorted(byPlace);
  const [first, last] = [edits[0], edits.at(-1)];
  if (!first || !last) return undefined;
  const text = edited(selected.text, { from: first.from, to: last.to }, edits);
  // Signs that are added at the edges stay outside of the selection.
  const moved = (place: number, isStart: boolean) =>
    edits
      .filter(({ from }) => from < place || (isStart && from === place))
      .reduce((sum, { from, to, text: added }) => sum + added.length - (Math.min(to, place) - from), place);
  const { from, to } = trimmed(selected.text, selected);
  return { from: first.from, to: last.to, text, selected: { from: moved(from, true), to: moved(to, false) } };
}

function byPlace(one: Span, other: Span): number {
  return one.from - other.from || one.to - other.to;
}

/** A part of a text after some edits in it, which are in their order. */
function edited(text: string, { from, to }: Span, edits: readonly Edit[]): string {
  let result = '';
  let at = from;
  for (const edit of edits) {
    result += text.slice(at, edit.from) + edit.text;
    at = edit.to;
  }
  return result + text.slice(at, to);
}

function editsFor(format: Format, selected: Selected): readonly Edit[] {
  if (format === 'block') return blockEdits(selected);
  // No other sign counts in code.
  if (blockAround(selected)) return [];
  const isOn = hasFormat(format, selected);
  return linesOf(format, selected).flatMap((line, i): readonly Edit[] => {
    if (format === 'quote') return [{ from: line.from, to: line.item, text: isOn ? '' : '> ' }];
    if (!isOfWords(format)) {
      const indent = /^[ \t]*/.exec(selected.text.slice(line.item, line.words))?.[0] ?? '';
      const sign = format === 'bullets' ? '- ' : `${i + 1}. `;
      return [{ from: line.item, to: line.words, text: isOn ? '' : indent + sign }];
    }
    const around = pairAround(format, line, selected);
    if (around) return isOn ? withoutSigns(around) : [];
    return withSigns(format, line, selected);
  });
}

/** Adds signs as near to the selection as they work. None if they work nowhere around its words. */
function withSigns(format: WordFormat, line: Line, selected: Selected): readonly Edit[] {
  const pairs = pairsOf(line);
  const words = widened(wordsIn(line, selected), namesIn(line));
  const edges = (at: number, step: number) => (format === 'code' ? [at] : edgesFrom(line, at, step));
  for (const start of edges(words.from, -1)) {
    for (const end of edges(words.to, 1)) {
      const touched = pairs.filter((pair) => overlap(pair, { from: start, to: end }));
      // Pairs can be nested, but they can't cross, and nothing is nested in code.
      const crossed = touched.filter((pair) => pair.kind === 'code' || pair.from >= start || pair.to <= end);
      const { from, to } = widened({ from: start, to: end }, crossed);
      const inner = touched.filter(({ kind }) => kind === format).flatMap(withoutSigns);
      const edits = [added(from, signs[format]), ...inner, added(to, signs[format])].toSorted(byPlace);
      const text = edited(selected.text, line, edits);
      const last = to + text.length - line.text.length;
      const after = pairsOf({ ...line, text });
      const works = after.some((pair) => pair.kind === format && pair.from === from && pair.to === last);
      const keepsRest =
        after.length === pairs.length + 1 - inner.length / 2 && linkTargets(text) === linkTargets(line.text);
      if (works && (format === 'code' || keepsRest)) return edits;
    }
  }
  return [];
}

function withoutSigns({ from, to, sign }: Pair): readonly Edit[] {
  return [
    { from, to: from + sign, text: '' },
    { from: to - sign, to, text: '' },
  ];
}

function blockEdits(selected: Selected): readonly Edit[] {
  const { text } = selected;
  const block = blockAround(selected);
  if (block) return withoutFences(block);
  // Blocks can't be nested, so those that are touched become part of the new one. Tables stay whole.
  const structures = structuresIn(text).filter((one) => overlap(one, selected));
  const words = widened(trimmed(text, selected), structures);
  const inner = blocksIn(text)
    .filter((one) => overlap(one, selected))
    .flatMap(withoutFences);
  const lineStart = text.slice(0, words.from).lastIndexOf('\n') + 1;
  // The indentation of the first line belongs to the code.
  const isFirst = text.slice(lineStart, words.from).trim() === '';
  const isLast = words.to === text.length || text[words.to] === '\n';
  return [
    isFirst ? added(lineStart, '```\n') : added(words.from, '\n```\n'),
    ...inner,
    added(words.to, isLast ? '\n```' : '\n```\n'),
  ];
}

function withoutFences({ node, from, to }: LocatedNode): readonly Edit[] {
  const [opening, closing] = signsOf(node);
  return [
    { from, to: from + opening.length, text: '' },
    { from: to - closing.length, to, text: '' },
  ].filter((edit) => edit.from < edit.to);
}

function added(at: number, text: string): Edit {
  return { from: at, to: at, text };
}

function blocksIn(text: string): readonly LocatedNode[] {
  return locatedNodes(parseMarkup(text)).filter(({ node }) => node.kind === 'block');
}

function blockAround(selected: Selected): LocatedNode | undefined {
  const words = trimmed(selected.text, selected);
  return blocksIn(selected.text).find(({ from, to }) => from <= words.from && words.to <= to);
}

/**
 * The lines of which words are selected, without those of code blocks and tables. For the formats of words, the cells of
 * tables count as lines, and so do words beside a block.
 */
function linesOf(format: Format, selected: Selected): readonly Line[] {
  const { text } = selected;
  const structures = structuresIn(text);
  const part = ({ from, to }: Span): Line => ({
    from,
    to,
    text: text.slice(from, to),
    item: from,
    words: from,
  });
  return Array.from(text.matchAll(/^.+$/gm), ({ 0: line, index }) => ({
    from: index,
    to: index + line.length,
  }))
    .filter((line) => overlap(line, selected))
    .flatMap((line): readonly Line[] => {
      const touched = structures.filter((one) => overlap(one, line));
      if (touched.length === 0)
        return [isOfWords(format) ? withWordsOnly(withLineSigns(part(line))) : withLineSigns(part(line))];
      if (!isOfWords(format)) return [];
      const cells = touched.flatMap((one) => one.cells).filter((cell) => overlap(cell, line));
      const beside = [line.from, ...touched.map(({ to }) => to)]
        .map((from, at) => ({ from, to: touched[at]?.from ?? line.to }))
        .filter(({ from, to }) => from < to)
        .map((span) => (span.from === line.from ? withLineSigns(part(span)) : part(span)));
      return [...beside, ...cells.map(part)];
    })
    .filter((line) => {
      const { from, to } = wordsIn(line, selected);
      return from < to;
    });
}

function withLineSigns(line: Line): Line {
  const quote = /^[ \t]*> ?/.exec(line.text)?.[0].length ?? 0;
  const item = listMarker.exec(line.text.slice(quote))?.[0].length ?? 0;
  return { ...line, item: line.from + quote, words: line.from + quote + item };
}

/** The signs of a heading and the box of a task stay outside of formatted words. */
function withWordsOnly(line: Line): Line {
  const [sign = ''] =
    /^(?:#{1,6} +|(?:\+ +)?\[[ xX]\] +|\+ +)/.exec(line.text.slice(line.words - line.from)) ?? [];
  return { ...line, words: line.words + sign.length };
}

function lineHas(format: LineFormat, { from, item, words, text }: Line): boolean {
  if (format === 'quote') return item > from;
  return words > item && /[.)]/.test(text.slice(item - from, words - from)) === (format === 'numbers');
}

function pairAround(format: WordFormat, line: Line, selected: Selected): Pair | undefined {
  const words = wordsIn(line, selected);
  // The signs of other formats may be selected as well.
  const isSigns = (from: number, to: number) => /^[*_~]*$/.test(selected.text.slice(from, to));
  return pairsOf(line).find(
    ({ kind, from, to }) =>
      kind === format &&
      from < words.to &&
      to > words.from &&
      isSigns(words.from, from) &&
      isSigns(to, words.to),
  );
}

function pairsOf({ text, from: start }: Line): readonly Pair[] {
  return locatedNodes(nodesOfLine(text), start).flatMap(({ node, from, to }) =>
    isOfWords(node.kind) ? [{ kind: node.kind, from, to, sign: signsOf(node)[0].length }] : [],
  );
}

function wordsIn(line: Line, { text, from, to }: Selected): Span {
  return trimmed(text, { from: Math.max(from, line.words), to: Math.min(to, line.to) });
}

function trimmed(text: string, { from, to }: Span): Span {
  const part = text.slice(from, to);
  const begin = from + part.length - part.trimStart().length;
  return { from: begin, to: begin + part.trim().length };
}

function isOfWords(format: string): format is WordFormat {
  return format in signs;
}
