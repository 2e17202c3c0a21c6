import { expect, it } from 'vitest';
import { clipSpans, mergeSpans, type TermSpan } from '../../storage/etcd-files/term-spans.js';
import {
  compareHistories,
  isRewound,
  isRolledBack,
  parseTestimony,
  standings,
  type Testimony,
} from './testimony.js';

const progress = { memberId: 'a1', starts: 4, startId: 'now', index: 50 };
const testimony = (spans: TermSpan[], standing: number = standings.starting): Testimony => ({
  progress,
  startIndex: 50,
  standing,
  spans,
});
const span = (term: number, first: number, last: number, crc = 7): TermSpan => ({
  term,
  first,
  last,
  sample: { index: first + 1, crc },
});

it.each([
  ['an earlier start', { starts: 3, startId: 'before', index: 50 }, false],
  ['this start, further ahead', { index: 90 }, false],
  ['an earlier member of the same name', { memberId: 'b2', starts: 9, startId: 'before' }, false],
  ['a start that the folder does not know', { startId: 'forgotten', index: 10 }, true],
  ['entries that the folder lacks', { starts: 3, startId: 'before', index: 51 }, true],
])('a witness of %s', (_, seen, expected) => {
  expect(isRolledBack(testimony([]), { ...progress, ...seen })).toBe(expected);
});

it('a running node knows that it has gone back in time if a witness has seen more of this very start', () => {
  expect(isRewound(testimony([]), { ...progress, index: 51 })).toBe(true);
  expect(isRewound(testimony([]), progress)).toBe(false);
});

it('finds no conflict between any two parts of one history', () => {
  const history = [span(1, 1, 9), span(3, 10, 19), span(4, 20, 29)];
  for (let index = 0; index < 30; index += 1) {
    const part = clipSpans(history, index);
    expect(compareHistories(testimony(part), testimony(history.slice(1)))).toBe('same');
    expect(mergeSpans(part, history)).toEqual(history);
  }
});

it.each([
  ['a later term has begun among its entries', [span(1, 1, 20)], [span(1, 1, 9), span(2, 10, 12)]],
  ['one term has had two leaders', [span(2, 10, 20, 1)], [span(2, 10, 20, 2)]],
])('finds a conflict if %s, and only one side gives way', (_, older, newer) => {
  expect(compareHistories(testimony(older), testimony(newer))).toBe('outranked');
  expect(compareHistories(testimony(newer), testimony(older))).toBe('prevails');
  // A cluster that serves is never stopped by a node that returns.
  expect(compareHistories(testimony(older, standings.joined), testimony(newer))).toBe('prevails');
  expect(compareHistories(testimony(newer), testimony(older, standings.follows))).toBe('outranked');
});

it('ignores what is no testimony', () => {
  expect([parseTestimony(''), parseTestimony('{"spans":1}')]).toEqual([undefined, undefined]);
});
