// A message to a large group meets thousands of keywords. So its text is folded once, and the hashes of its words go
// into a table. Only a keyword whose longest word is in that table is compared with the text.
import { isEncrypted } from '../../model/content/encryption.js';
import { plainTextOf } from '../../model/markup/plain-text.js';
import { denseScripts, foldWords, hasWord } from '../../model/whole-words.js';

/** A message, or its record. */
export type MatchedMessage = {
  readonly text: string | null;
  readonly title?: string | undefined;
  readonly withoutText?: boolean | undefined;
};

type PreparedText = { readonly folded: string; readonly hashes: Uint8Array };

const tableSize = 4_096;
const wordPattern = new RegExp(`[${denseScripts}]|(?:(?![${denseScripts}])[\\p{L}\\p{N}])+`, 'gu');
const prepared = new WeakMap<MatchedMessage, PreparedText>();

/** Finds one person's keywords in messages, by the rules of `hasWord`. */
export class KeywordMatcher {
  private readonly folded: readonly string[];
  private readonly hashes: readonly number[];

  constructor(readonly words: readonly string[]) {
    this.folded = words.map(foldWords);
    this.hashes = this.folded.map((keyword) =>
      hashOf(keyword.match(wordPattern)?.sort((a, b) => b.length - a.length)[0] ?? ''),
    );
  }

  /** The first keyword that the message contains. Pass the same object for all people. An encrypted message has none. */
  find(conversationId: string, message: MatchedMessage): string | undefined {
    if (this.hashes.length === 0 || isEncrypted(conversationId)) return undefined;
    const { folded, hashes } = prepared.get(message) ?? prepare(message);
    const at = this.hashes.findIndex(
      (hash, i) => hashes[hash] === 1 && hasWord(folded, this.folded[i] ?? ''),
    );
    return at < 0 ? undefined : this.words[at];
  }
}

export const noKeywords = new KeywordMatcher([]);

function prepare(message: MatchedMessage): PreparedText {
  const text = message.withoutText ? '' : (message.text ?? '');
  // A keyword can contain formatting signs, or stand between them.
  const shown = /[*_~`\\[]/.test(text) ? plainTextOf(text, Infinity) : '';
  // No folded keyword has a line break, so a phrase cannot span two of these.
  const folded = [message.title ?? '', text, shown].map(foldWords).join('\n');
  const hashes = new Uint8Array(tableSize);
  // The empty word stands for keywords without letters, such as emoji.
  for (const word of ['', ...(folded.match(wordPattern) ?? [])]) hashes[hashOf(word)] = 1;
  const result = { folded, hashes };
  prepared.set(message, result);
  return result;
}

function hashOf(word: string): number {
  let hash = 0;
  for (let i = 0; i < word.length; i += 1) hash = (hash * 31 + word.charCodeAt(i)) % tableSize;
  return hash;
}
