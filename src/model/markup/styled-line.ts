import { literal, markOffsets } from './literal-text.js';

/** A part of a line. `source`: what is written. `shown`: what it becomes, or a text with the same kind of edges. */
export type Span = { readonly source: string; readonly shown: string; readonly signs: readonly string[] };
/** The two signs of a style share their `pair`. */
type Token = Omit<Span, 'signs'> & { readonly pair?: symbol };

const maxRounds = 5;

/**
 * Puts the signs of bold, italic and struck text around spans, whose spaces at the ends must be spans of their own. Leaves
 * out signs that would be shown, as within a word.
 */
export function styledLine(spans: readonly Span[]): string {
  let tokens = withSigns(spans, []);
  // A sign can be valid only because of another one, so each removal needs a new look.
  for (let round = 0; round < maxRounds && tokens.some(({ pair }) => pair); round += 1) {
    const line = tokens.map(({ shown }) => shown).join('');
    const valid = markOffsets(line);
    const invalid = new Set<symbol | undefined>();
    const opened = new Set<symbol | undefined>();
    let at = 0;
    for (const [i, { shown, pair }] of tokens.entries()) {
      // Slack turns a typed __init__ into italics between two underscores.
      const outward = opened.has(pair) ? 1 : -1;
      const isDoubled = shown === '_' && line[at + outward] === literal(shown) && !tokens[i + outward]?.pair;
      if (pair && !valid.has(at) && !isDoubled) invalid.add(pair);
      opened.add(pair);
      at += shown.length;
    }
    if (invalid.size === 0) return tokens.map(({ source }) => source).join('');
    tokens = tokens.filter(({ pair }) => !invalid.has(pair));
  }
  return spans.map(({ source }) => source).join('');
}

/** The style that lasts longest encloses the others. `open`: the signs around all of the spans. */
function withSigns(spans: readonly Span[], open: readonly string[]): readonly Token[] {
  const tokens: (Token | readonly Token[])[] = [];
  let next = 0;
  for (const [at, span] of spans.entries()) {
    if (at < next) continue;
    const [longest] = span.signs
      .filter((sign) => !open.includes(sign) && !isBlank(span))
      .map((sign) => ({ sign, end: endOf(spans, at, sign) }))
      .sort((one, other) => other.end - one.end);
    if (longest) {
      const { sign, end } = longest;
      const mark: Token = { source: sign, shown: sign, pair: Symbol(sign) };
      tokens.push(mark, withSigns(spans.slice(at, end), [...open, sign]), mark);
      next = end;
    } else tokens.push(span);
  }
  return tokens.flat();
}

function endOf(spans: readonly Span[], from: number, sign: string): number {
  let end = from;
  while (spans[end]?.signs.includes(sign)) end += 1;
  while (isBlank(spans[end - 1])) end -= 1;
  return end;
}

function isBlank(span: Span | undefined): boolean {
  return span?.shown.trim() === '';
}
