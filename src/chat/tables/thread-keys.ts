import { encodeKey } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';
import { tables } from './tables.js';
import { latestFirst } from './key-ranges.js';

/** The keys of threads. `root`: number of a thread's first message. Ranges have from <= number < to. */
export const threadKeys = {
  threads: (groupId: string, from: number, to: number): KeyRange => ({
    start: tables.thread.key(groupId, from),
    end: tables.thread.key(groupId, to),
  }),

  answers: (groupId: string, root: number, from: number, to: number): KeyRange => ({
    start: tables.answer.key(groupId, root, from),
    end: tables.answer.key(groupId, root, to),
  }),

  activity: (groupId: string, turn: number): Key => encodeKey(['c', groupId, 'ta', latestFirst(turn)]),
  /** Threads with after < turn <= upTo, latest first. */
  activities: (groupId: string, after: number, upTo = Number.MAX_SAFE_INTEGER): KeyRange => ({
    start: threadKeys.activity(groupId, upTo),
    end: threadKeys.activity(groupId, after),
  }),

  follows: (groupId: string, number: number, from = 0, to = Number.MAX_SAFE_INTEGER): KeyRange => ({
    start: tables.follow.key(groupId, number, from),
    end: tables.follow.key(groupId, number, to),
  }),

  positions: (accountId: string, groupId: string, from = 0, to = Number.MAX_SAFE_INTEGER): KeyRange => ({
    start: tables.position.key(accountId, groupId, from),
    end: tables.position.key(accountId, groupId, to),
  }),
};
