import { clausesOf, type SearchNode, type SearchTextNode } from '../search-query.js';
import { WordForms } from './word-forms.js';
import { SearchTerm, foldText } from './words.js';

const endsInWord = /[\p{L}\p{N}-]$/u;

/** Compares the texts of a message with the words and phrases of a search. */
export class TextMatcher {
  /** The texts have to contain one term of each clause. */
  readonly clauses: readonly (readonly SearchTerm[])[];
  private readonly excluded: readonly { readonly term: SearchTerm; readonly isPhrase: boolean }[];
  /** The terms to highlight and to rank by. */
  readonly included: readonly SearchTerm[];

  /** `wordForms`: plain words also match their other forms. Phrases, prefixes and excluded words never do. */
  constructor(pieces: readonly SearchNode[], wordForms = false) {
    const termOf = ({ text, isPrefix, isPhrase, isNegated }: SearchTextNode): SearchTerm => {
      const hasForms = wordForms && !isPrefix && !isPhrase && !isNegated;
      return new SearchTerm(text, isPrefix, hasForms ? WordForms.of(foldText(text)) : undefined);
    };
    this.clauses = textClauses(pieces).map((clause) => clause.map(termOf));
    this.included = this.clauses.flat();
    this.excluded = pieces.flatMap((piece) =>
      piece.type === 'text' && piece.isNegated ? [{ term: termOf(piece), isPhrase: piece.isPhrase }] : [],
    );
  }

  matches(texts: readonly string[]): boolean {
    const folded = texts.map(foldText);
    const has = (term: SearchTerm): boolean => folded.some((text) => term.isIn(text));
    return (
      this.clauses.every((clause) => clause.some(has)) &&
      this.excluded.every(
        ({ term, isPhrase }) => !has(term) || (!isPhrase && folded.some((text) => hasOption(text, term))),
      )
    );
  }
}

/** The clauses of words and phrases that are not negated. */
function textClauses(pieces: readonly SearchNode[]): readonly (readonly SearchTextNode[])[] {
  return clausesOf(pieces)
    .map((clause) =>
      clause.filter((piece): piece is SearchTextNode => piece.type === 'text' && !piece.isNegated),
    )
    .filter((clause) => clause.length > 0);
}

/** Whether a text has the term with its dash. A search for `rm -rf` must not hide the messages with this command. */
function hasOption(text: string, { folded }: SearchTerm): boolean {
  const option = `-${folded}`;
  for (let at = text.indexOf(option); at >= 0; at = text.indexOf(option, at + 1)) {
    if (!endsInWord.test(text.slice(Math.max(0, at - 2), at))) return true;
  }
  return false;
}
