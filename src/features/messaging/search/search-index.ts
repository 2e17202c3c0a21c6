import type { Revision } from '../../../storage/kv/store.js';
import type { Time } from '../../../chat/context/types.js';
import type { Readable } from '../../../chat/tables/readable-ranges.js';

/** Which part of a conversation the index has. */
export type IndexedPart = {
  /** Numbers of the first and the last message; without any, `first` is one more than `last`. */
  readonly first: number;
  readonly last: number;
  /** Number of the last entry of the change log that it contains. */
  readonly changes: number;
  /** It contains every change to these messages up to this revision, and maybe later ones. */
  readonly revision: number;
};

/** A message for the index. `sender`: as in its record. */
export type IndexedMessage = {
  readonly seq: number;
  readonly time: Time;
  readonly sender: number;
  /** The text, and the names of the files. */
  readonly texts: readonly string[];
  readonly hasFile: boolean;
  /** It is an answer in a thread. */
  readonly isAnswer?: boolean;
};

/** What changes for one conversation. */
export type IndexWrite = {
  readonly id: string;
  /** Removes everything about the conversation first. */
  readonly anew?: boolean;
  /** Undefined: the conversation is gone. */
  readonly part: IndexedPart | undefined;
  /** New messages, and changed ones. */
  readonly put: readonly IndexedMessage[];
  /** Numbers of deleted messages. */
  readonly remove: readonly number[];
};

/** A message by its place in time. Later ones come first, and of the same time, higher ids and numbers. */
export type Place = { readonly time: Time; readonly id: string; readonly seq: number };

/** Sorts as `Place` says. */
export function byPlace(a: Place, b: Place): number {
  if (a.time !== b.time) return b.time - a.time;
  if (a.id !== b.id) return a.id < b.id ? 1 : -1;
  return b.seq - a.seq;
}

/** A conversation to search, as the reader sees it. */
export type SearchedConversation = {
  readonly id: string;
  /** Number and time of its last message, and number of the last entry in its change log. */
  readonly last: number;
  readonly lastTime: Time;
  readonly changes: number;
  readonly readable: Readable;
  /** Only messages from these members, by number. */
  readonly senders?: readonly number[] | undefined;
  /** Messages from these members are not wanted. The index may suggest them all the same. */
  readonly excludedSenders?: readonly number[] | undefined;
};

export type IndexCondition =
  | { readonly text: string; readonly isPrefix: boolean }
  | { readonly has: 'file' | 'link' | 'thread' };

export type IndexQuery = {
  /** Words and phrases as typed. */
  readonly terms: readonly string[];
  readonly has: readonly ('file' | 'link' | 'thread')[];
  /** A message meets one condition of each list. */
  readonly anyOf?: readonly (readonly IndexCondition[])[];
  readonly conversations: readonly SearchedConversation[];
  /** Only messages sent at `since` or later, and before `until`. */
  readonly since?: Time | undefined;
  readonly until?: Time | undefined;
  /** Only messages that come after this one. */
  readonly after?: Place | undefined;
  readonly limit: number;
  /** The conversations are as of this revision or an earlier one. */
  readonly revision: Revision;
};

export type IndexResponse = {
  /** Messages that may match, in order. */
  readonly places: readonly Place[];
  /** Conversations that the index does not have whole. */
  readonly behind: readonly string[];
  /** It took too long: there may be more, and later ones. */
  readonly isCut: boolean;
  /** Messages from before this time may be missing, because some conversations are behind; 0: none. */
  readonly missingBefore: Time;
};

/**
 * Finds messages by parts of their words. It may find some that don't match, but never misses one that it has.
 * Throws SearchIndexError.
 */
export interface SearchIndex {
  /**
   * Call this first. `incarnation`: identifies the store. An index of another store is removed. `onEmpty`: called
   * whenever the index begins without anything, for example because its file was damaged.
   */
  begin(incarnation: string, onEmpty: () => void): void;
  /** What the index has of these conversations, in the same order. */
  parts(ids: readonly string[]): Promise<readonly (IndexedPart | undefined)[]>;
  write(writes: readonly IndexWrite[]): Promise<void>;
  /** `isPatient`: answers only if nothing is behind. */
  find(query: IndexQuery, isPatient: boolean): Promise<IndexResponse>;
  /** Ids of the conversations that it has, in order, at most 1,000. */
  known(after: string): Promise<readonly string[]>;
  /** Removes from the disk what was deleted, and makes later searches faster. The signal ends it early. */
  merge(signal: AbortSignal): Promise<void>;
  close(): Promise<void>;
}

/** The index can't answer now. It may have lost everything. */
export class SearchIndexError extends Error {
  override readonly name = 'SearchIndexError';
}

const refuse = async (): Promise<never> => Promise.reject(new SearchIndexError('there is no search index'));

/** For servers without search. */
export const noIndex: SearchIndex = {
  begin: () => undefined,
  parts: refuse,
  write: refuse,
  find: refuse,
  known: refuse,
  merge: refuse,
  close: async () => Promise.resolve(),
};
