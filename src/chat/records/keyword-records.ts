import { defineRecord, kinds } from './record.js';

/** Partition user: the person's keywords as typed. It stays when the last one is removed, so that streams can catch up. */
export type KeywordsRecord = { readonly words: readonly string[] };

export const keywordRecords = {
  keywords: defineRecord<KeywordsRecord>('list of keywords', 1, { words: kinds.listOf(kinds.text) }),
};
