import type { ExcerptPart } from '../types.js';
import { normalized } from '../../platform/text/normalized.js';
import type { Span } from './word-forms.js';
import { foldText, type SearchTerm } from './words.js';

/** Number of characters, and how many of them come before the first match. */
const longest = 240;
const lead = 60;
/** Each character stands for itself. */
const isPlain = /^(?:[\x21-\x7e]| (?! ))*$/;
/** A letter with its accents, or white space. */
const clusters = /\s+|\P{M}\p{M}*|\p{M}+/gu;

/** The part of a text where a search matches, with the matches marked. */
export function excerptOf(text: string, terms: readonly SearchTerm[]): readonly ExcerptPart[] {
  const source = normalized(text);
  const spans = matchesIn(source, terms);
  const from = startOf(source, spans[0]?.start ?? 0);
  const to = from + longest >= source.length ? source.length : endOf(source, from + longest);
  const parts: ExcerptPart[] = [];
  const add = (part: string, found: boolean) => {
    if (part !== '') parts.push({ text: part, found });
  };
  let at = from;
  for (const { start, end } of spans) {
    if (start >= to) break;
    add((at === from && from > 0 ? '…' : '') + source.slice(at, start), false);
    add(source.slice(start, Math.min(end, to)), true);
    at = Math.min(end, to);
  }
  add((at === from && from > 0 ? '…' : '') + source.slice(at, to) + (to < source.length ? '…' : ''), false);
  return parts;
}

/** Where a text contains the terms, in order and without overlaps. */
function matchesIn(source: string, terms: readonly SearchTerm[]): readonly Span[] {
  const { folded, starts } = withPlaces(source);
  const spans = terms
    .flatMap((term) => term.spansIn(folded))
    .map(({ start, end }) => ({
      start: starts[start]?.start ?? 0,
      end: starts[end - 1]?.end ?? source.length,
    }));
  spans.sort((a, b) => a.start - b.start || b.end - a.end);
  const merged: Span[] = [];
  for (const span of spans) {
    const before = merged.at(-1);
    if (!before || span.start > before.end) merged.push(span);
    else if (span.end > before.end) merged[merged.length - 1] = { start: before.start, end: span.end };
  }
  return merged;
}

/** The folded text, and for each of its characters where it comes from. */
function withPlaces(source: string): { readonly folded: string; readonly starts: readonly Span[] } {
  if (isPlain.test(source)) {
    const starts = Array.from(source, (_, start) => ({ start, end: start + 1 }));
    return { folded: foldText(source), starts };
  }
  let folded = '';
  const starts: Span[] = [];
  for (const { 0: cluster, index } of source.matchAll(clusters)) {
    const part = foldText(cluster);
    folded += part;
    const span = { start: index, end: index + cluster.length };
    starts.push(...Array.from({ length: part.length }, () => span));
  }
  return { folded, starts };
}

/** Begins a little before the first match, after a space if there is one, or else after a sign, as in an address. */
function startOf(source: string, match: number): number {
  if (match <= lead) return 0;
  const from = match - lead;
  const before = source.slice(from, match);
  const gap = /\s/.exec(before) ?? /\p{P}/u.exec(before);
  return gap ? from + gap.index + gap[0].length : wholeLetter(source, from);
}

function endOf(source: string, to: number): number {
  const space = source.lastIndexOf(' ', to);
  return space > to - lead ? space : wholeLetter(source, to);
}

/** Not between the two halves of a character. */
function wholeLetter(source: string, at: number): number {
  const code = source.charCodeAt(at);
  return code >= 0xdc00 && code <= 0xdfff ? at + 1 : at;
}
