import { named } from '../../model/markup/mentions.js';
import { locatedNodes, signsOf, type LocatedNode, type Span } from './markup-node.js';
import { nodesOfLine } from './parse-line.js';
import { parseMarkup } from './parse-markup.js';
import { nodesOfWords } from './word-nodes.js';

// Finds where formatting signs can stand: at the edges of words, and not in names, addresses, code blocks or the signs of
// tables.

export type { Span };

/** `cells`: the words in each cell of a table. A code block has none. */
export type Structure = Span & { readonly kind: 'block' | 'table'; readonly cells: readonly Span[] };

/** `item`: where the sign of a list begins, behind that of a quote. `words`: where the words begin, behind both. */
export type Line = Span & { readonly text: string; readonly item: number; readonly words: number };

/** Letters of scripts with spaces between words. Signs do not work between them. */
const letter = /[\p{sc=Latn}\p{sc=Grek}\p{sc=Cyrl}\p{sc=Arab}\p{sc=Hebr}\p{sc=Deva}\p{N}\p{M}]/u;
/** Number of places that are tried for a sign, on each side of a selection. */
const mostEdges = 4;

export function structuresIn(text: string): readonly Structure[] {
  return locatedNodes(parseMarkup(text)).flatMap((located) => {
    const { node, from, to } = located;
    return node.kind === 'block' || node.kind === 'table'
      ? [{ kind: node.kind, from, to, cells: cellsOf(located) }]
      : [];
  });
}

/** The places between words from this one to the next space. `step`: 1 or -1. */
export function edgesFrom({ text, from, words }: Line, place: number, step: number): readonly number[] {
  const edges: number[] = [];
  for (let at = place - from; ; at += step) {
    const [before, after] = [text.charAt(at - 1), text.charAt(at)];
    if ((step < 0 ? before : after).trim() === '' || at + from === words) return [...edges, at + from];
    const isInWord = (letter.test(before) && letter.test(after)) || /[\udc00-\udfff]/.test(after);
    if (!isInWord && edges.length < mostEdges) edges.push(at + from);
  }
}

/** Addresses, and the names of people and groups. A sign in one of them would make it another. */
export function namesIn({ text, from: start }: Line): readonly Span[] {
  const links = locatedNodes(nodesOfLine(text)).flatMap(({ node, from, to }) =>
    'href' in node ? [{ at: from, text: text.slice(from, to) }] : [],
  );
  const people = Array.from(text.matchAll(named), ({ 0: name, index: at }) => ({
    at,
    text: name.replace(/[._-]+$/, ''),
  }));
  let next = 0;
  const groups = nodesOfWords(text, []).flatMap((node) => {
    const at = next;
    next += 'text' in node ? node.text.length : 0;
    return node.kind === 'group' ? [{ at, text: node.text }] : [];
  });
  return [...links, ...people, ...groups].map(({ at, text: name }) => ({
    from: start + at,
    to: start + at + name.length,
  }));
}

/** The targets of all links in a line, as one text that can be compared. */
export function linkTargets(line: string): string {
  return locatedNodes(nodesOfLine(line))
    .flatMap(({ node }) => ('href' in node ? node.href : []))
    .join(' ');
}

/** A span with all of those that it touches. */
export function widened(span: Span, others: readonly Span[]): Span {
  const all = [span, ...others.filter((one) => overlap(one, span))];
  return { from: Math.min(...all.map(({ from }) => from)), to: Math.max(...all.map(({ to }) => to)) };
}

export function overlap(one: Span, other: Span): boolean {
  return one.from < other.to && one.to > other.from;
}

function cellsOf(table: LocatedNode): readonly Span[] {
  return locatedNodes([table.node], table.from)
    .filter(({ node }) => node.kind === 'cell')
    .map(({ node, from, to }) => {
      const [opening, closing] = signsOf(node);
      return { from: from + opening.length, to: to - closing.length };
    });
}
