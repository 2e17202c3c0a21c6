import type { SearchNode } from '../../../model/search-query.js';
import type { HasPiece } from '../../../model/search/message-matcher.js';
import { textClauses } from '../../../model/search/text-matcher.js';
import type { IndexCondition, IndexQuery } from './search-index.js';

/** What the index can look for. It knows only parts of words, so it cannot tell that a message lacks a word. */
export function conditionsOf(
  pieces: readonly SearchNode[],
  filters: readonly (readonly HasPiece[])[],
): Pick<IndexQuery, 'terms' | 'has' | 'anyOf'> {
  const terms: string[] = [];
  const has: HasPiece['value'][] = [];
  const anyOf: IndexCondition[][] = [];
  for (const clause of textClauses(pieces)) {
    if (clause.length === 1 && clause[0]?.isPrefix === false) terms.push(clause[0].text);
    else anyOf.push(clause.map(({ text, isPrefix }) => ({ text, isPrefix })));
  }
  for (const clause of filters) {
    if (clause.length > 1) anyOf.push(clause.map(({ value }) => ({ has: value })));
    else if (clause[0]?.isNegated === false) has.push(clause[0].value);
  }
  return { terms, has, anyOf };
}
