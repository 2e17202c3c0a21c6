import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';
import { latestFirst } from './keys.js';

/** The keys of threads. `root`: number of a thread's first message. Ranges have from <= number < to. */
export const threadKeys = {
  thread: (groupId: string, root: number): Key => encodeKey(['c', groupId, 't', root]),
  threads: (groupId: string, from: number, to: number): KeyRange => ({
    start: threadKeys.thread(groupId, from),
    end: threadKeys.thread(groupId, to),
  }),

  answer: (groupId: string, root: number, seq: number): Key => encodeKey(['c', groupId, 'tr', root, seq]),
  answers: (groupId: string, root: number, from: number, to: number): KeyRange => ({
    start: threadKeys.answer(groupId, root, from),
    end: threadKeys.answer(groupId, root, to),
  }),

  activity: (groupId: string, turn: number): Key => encodeKey(['c', groupId, 'ta', latestFirst(turn)]),
  /** Threads with after < turn <= upTo, latest first. */
  activities: (groupId: string, after: number, upTo = Number.MAX_SAFE_INTEGER): KeyRange => ({
    start: threadKeys.activity(groupId, upTo),
    end: threadKeys.activity(groupId, after),
  }),

  /** `number`: of the member. */
  follow: (groupId: string, number: number, root: number): Key =>
    encodeKey(['c', groupId, 'tf', number, root]),
  follows: (groupId: string, number: number, from = 0, to = Number.MAX_SAFE_INTEGER): KeyRange => ({
    start: threadKeys.follow(groupId, number, from),
    end: threadKeys.follow(groupId, number, to),
  }),
  /** The same, indexed by thread. */
  follower: (groupId: string, root: number, number: number): Key =>
    encodeKey(['c', groupId, 'tw', root, number]),
  followers: (groupId: string, root: number): KeyRange => rangeOf(['c', groupId, 'tw', root]),
  allFollowers: (groupId: string): KeyRange => rangeOf(['c', groupId, 'tw']),

  position: (accountId: string, groupId: string, root: number): Key =>
    encodeKey(['u', accountId, 'tp', groupId, root]),
  positions: (accountId: string, groupId: string, from = 0, to = Number.MAX_SAFE_INTEGER): KeyRange => ({
    start: threadKeys.position(accountId, groupId, from),
    end: threadKeys.position(accountId, groupId, to),
  }),
  allPositions: (accountId: string): KeyRange => rangeOf(['u', accountId, 'tp']),
  mergedPositions: (accountId: string, groupId: string, block: number): Key =>
    encodeKey(['u', accountId, 'tm', groupId, block]),
  allMergedPositions: (accountId: string, groupId: string): KeyRange =>
    rangeOf(['u', accountId, 'tm', groupId]),
};
