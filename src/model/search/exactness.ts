import { SearchTerm, foldText } from './words.js';

const letter = /[\p{L}\p{N}\p{M}]/u;

/** How exactly texts contain the terms: 3 for each whole word as it was typed, down to 0 for a part of a word. */
export function exactnessOf(texts: readonly string[], terms: readonly string[]): number {
  return terms.reduce((sum, term) => sum + Math.max(0, ...texts.map((text) => exactness(text, term))), 0);
}

function exactness(text: string, typed: string): number {
  const isTyped = text.includes(typed);
  if (isTyped && hasWord(text, typed)) return 3;
  const { folded } = new SearchTerm(typed);
  return hasWord(foldText(text), folded) ? 2 : isTyped ? 1 : 0;
}

function hasWord(text: string, word: string): boolean {
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
    if (!letter.test(text.charAt(at - 1)) && !letter.test(text.charAt(at + word.length))) return true;
  }
  return false;
}
