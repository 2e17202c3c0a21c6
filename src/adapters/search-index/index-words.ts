import type {
  IndexCondition,
  IndexedMessage,
  IndexQuery,
  SearchedConversation,
} from '../../features/messaging/search/search-index.js';
import { SearchTerm, foldText, gramsOf, hasLink, wordsIn } from '../../model/search/words.js';

// The words by which SQLite finds a message: parts of the words of its text, and marks for its sender, files, links
// and thread. No word of a text begins like a mark.

const senderMark = '¶';
const marks = { file: '§f', link: '§l', thread: '§t' };

const knownParts = new Map<string, string>();
const maxKnown = 20_000;
/** In V8, a longer word keeps the whole text in memory that it was cut from. */
const maxKnownLength = 12;

export function wordsOf({ sender, texts, hasFile, isAnswer }: IndexedMessage): string {
  let words = `${senderMark}${sender}`;
  if (hasFile) words += ` ${marks.file}`;
  if (isAnswer) words += ` ${marks.thread}`;
  if (texts.some(hasLink)) words += ` ${marks.link}`;
  // SQLite stores a repeated word once.
  for (const text of texts) for (const word of wordsIn(foldText(text))) words += partsOf(word);
  return words;
}

function partsOf(word: string): string {
  const known = knownParts.get(word);
  if (known !== undefined) return known;
  const parts = ['', ...gramsOf(word)].join(' ');
  if (knownParts.size >= maxKnown) knownParts.clear();
  if (word.length <= maxKnownLength) knownParts.set(word, parts);
  return parts;
}

/** A query in SQLite's language; empty: every message may match. */
export function matchOf({ terms, has, anyOf = [] }: Pick<IndexQuery, 'terms' | 'has' | 'anyOf'>): string {
  const grams = new Set([
    ...terms.flatMap((term) => new SearchTerm(term).grams),
    ...has.map((what) => marks[what]),
  ]);
  const alternatives = anyOf
    .map((conditions) => conditions.map((condition) => allOf(gramsFor(condition))))
    // Any message may meet a condition without grams.
    .filter((matches) => !matches.includes(''))
    .map((matches) => `(${matches.join(' OR ')})`);
  return [allOf([...grams]), ...alternatives].filter((match) => match !== '').join(' AND ');
}

function gramsFor(condition: IndexCondition): readonly string[] {
  return 'has' in condition
    ? [marks[condition.has]]
    : new SearchTerm(condition.text, condition.isPrefix).grams;
}

function allOf(grams: readonly string[]): string {
  return grams.map((gram) => `"${gram}"`).join(' AND ');
}

/** Adds to a query who has sent the message, and who has not. */
export function withSenders(match: string, { senders, excludedSenders = [] }: SearchedConversation): string {
  const oneOf = (numbers: readonly number[]): string =>
    `(${numbers.map((sender) => `"${senderMark}${sender}"`).join(' OR ')})`;
  const wanted = [match, senders ? oneOf(senders) : ''].filter((part) => part !== '').join(' AND ');
  // SQLite's NOT needs a left side.
  return wanted === '' || excludedSenders.length === 0 ? wanted : `(${wanted}) NOT ${oneOf(excludedSenders)}`;
}
