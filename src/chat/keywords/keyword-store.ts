import type { KeywordChange } from '../../model/activity.js';
import { foldWords } from '../../model/whole-words.js';
import type { Store } from '../../storage/kv/store.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { callerProfile, transactAs } from '../people/account-lookup.js';
import { readRow } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import type { RowOf } from '../tables/table.js';
import { KeywordMatcher, noKeywords } from './keyword-matcher.js';

export const maxKeywords = 50;
export const maxKeywordLength = 64;

/** Stores people's keywords. Hits are never stored: streams, notifications and the activity list each find them. */
export class KeywordStore {
  constructor(private readonly store: Store) {}

  async list({ accountId }: Caller): Promise<readonly string[]> {
    await callerProfile(this.store, accountId);
    return (await readKeywords(this.store, accountId)).words;
  }

  /** Returns all keywords. Throws KEYWORD_INVALID or KEYWORDS_TOO_MANY. */
  async update({ accountId }: Caller, { add = [], remove = [] }: KeywordChange): Promise<readonly string[]> {
    const { store } = this;
    if (Math.max(add.length, remove.length) > maxKeywords) throw new ChatError('KEYWORDS_TOO_MANY');
    const added = add.map((word) => word.trim());
    if (!added.every(isKeyword)) throw new ChatError('KEYWORD_INVALID');
    return transactAs(store, accountId, async (tx) => {
      const stored = await tx.readRow(tables.keywords.at(accountId));
      const byFolded = new Map((stored?.record.words ?? []).map((word) => [foldWords(word), word]));
      for (const word of remove) byFolded.delete(foldWords(word));
      for (const word of added) byFolded.set(foldWords(word), word);
      if (byFolded.size > maxKeywords) throw new ChatError('KEYWORDS_TOO_MANY');
      const words = [...byFolded.values()];
      tx.put(tables.keywords.at(accountId), { words }, { erase: true });
      return words;
    });
  }
}

export function isKeyword(word: string): boolean {
  const isOneLine = !/[\p{Cc}\p{Cs}\u2028\u2029]/u.test(word);
  return isOneLine && Array.from(word).length <= maxKeywordLength && foldWords(word) !== '';
}

export function decodeKeywords(row: RowOf<typeof tables.keywords> | undefined): KeywordMatcher {
  return row ? new KeywordMatcher(row.record.words) : noKeywords;
}

export async function readKeywords(store: Pick<Store, 'read'>, accountId: string): Promise<KeywordMatcher> {
  return decodeKeywords(await readRow(store, tables.keywords.at(accountId)));
}
