// What looks like an operator, but cannot be one, is searched as it was typed.
import type { SearchNode } from '../search-query.js';

/**
 * A dash is text where there is nothing to exclude from: in `-v` alone, and in `-v OR --verbose`. `isLimited`: the
 * request has a conversation or times besides its query.
 */
export function withLiteralDashes(pieces: readonly SearchNode[], isLimited: boolean): readonly SearchNode[] {
  const onlyExcludes = !isLimited && pieces.every(({ type, isNegated }) => type === 'text' && isNegated);
  return pieces.map((piece, i) => {
    const isLiteral = onlyExcludes || pieces[i - 1]?.type === 'or' || pieces[i + 1]?.type === 'or';
    return isLiteral && piece.type === 'text' && piece.isNegated
      ? { ...piece, text: `-${piece.text}`, isNegated: false }
      : piece;
  });
}

/** Reads `in: name` and `from: name` as two words each, as in `error in: parser`. Undefined if there are none. */
export function withLiteralNames(
  pieces: readonly SearchNode[],
  query: string,
): readonly SearchNode[] | undefined {
  const literal = pieces.flatMap((piece, i): readonly SearchNode[] => {
    const { type, start, end } = piece;
    const typed = query.slice(start, end);
    const isAlternative = pieces[i - 1]?.type === 'or' || pieces[i + 1]?.type === 'or';
    if ((type !== 'in' && type !== 'from') || isAlternative || !/^\w+:\s/.test(typed)) return [piece];
    return typed.split(/\s+/).map((text) => ({
      type: 'text',
      text,
      start,
      end,
      isNegated: false,
      isPhrase: false,
      isPrefix: false,
    }));
  });
  return literal.length > pieces.length ? literal : undefined;
}
