import { pack } from 'msgpackr';
import { beforeEach, expect, it } from 'vitest';
import { tables } from '../../../chat/tables/tables.js';
import { UnindexedMessages } from './unindexed-messages.js';

const long = 'x'.repeat(16_000);
let kept: UnindexedMessages;
const put = (seq: number, text: string | null, id = 'c') => ({
  type: 'put' as const,
  key: tables.message.key(id, seq),
  value: pack([1, 0, 1, 1, 'id', text, null]),
});
const texts = (from: number, to: number, revision = 0) =>
  kept.find({ id: 'c', from, to }, revision)?.map(({ record }) => record.text);

beforeEach(() => {
  kept = new UnindexedMessages();
  kept.take({ revision: 5, changes: [put(3, 'a'), put(4, 'b')] });
});

it('has the latest texts, until they are indexed', () => {
  kept.take({ revision: 6, changes: [put(1, 'old'), put(3, 'edited'), put(4, null), put(5, 'ç')] });
  expect(texts(3, 5, 6)).toEqual(['edited', null]);
  kept.forget('c', 4);
  expect([texts(4, 6), texts(5, 6)]).toEqual([undefined, ['ç']]);
  kept.forget('c', 5);
  expect(texts(5, 6)).toBeUndefined();
});

it('keeps new messages while older ones are packed', () => {
  kept.take({ revision: 6, changes: [{ type: 'delete', key: tables.message.key('c', 2) }] });
  expect(texts(3, 5)).toEqual(['a', 'b']);
});

it('gives the memory of indexed messages to new ones', () => {
  for (let seq = 1; seq <= 1_000; seq += 1) {
    kept.take({ revision: 5 + seq, changes: [put(seq, long, 'other'), put(seq, long, 'other')] });
    kept.forget('other', seq - 1);
  }
  expect(texts(3, 5)).toEqual(['a', 'b']);
});

it('waits for the feed, but not for ever', async () => {
  const reached = kept.reach(6, 3_600_000).then(() => texts(5, 6, 6));
  await Promise.resolve();
  kept.take({ revision: 6, changes: [put(5, 'c')] });
  expect(await reached).toEqual(['c']);
  await kept.reach(7, 1);
  expect(texts(5, 6, 7)).toBeUndefined();
});

it('has nothing that the feed has not brought', () => {
  expect([texts(2, 5), texts(3, 6), texts(3, 5, 6)]).toEqual([undefined, undefined, undefined]);
});

it.each([
  ['a gap in the feed', undefined],
  ['a gap in the numbers', [put(6, 'x')]],
  ['a removed row', [{ type: 'delete' as const, key: tables.message.key('c', 3) }]],
  ['damage', [{ ...put(3, ''), value: Buffer.of(1) }]],
  ['too many other messages', Array.from({ length: 1_000 }, (_, i) => put(i + 1, long, 'other'))],
])('leaves messages to a read after %s', (_, changes) => {
  kept.take(changes && { revision: 6, changes });
  expect(texts(3, 5)).toBeUndefined();
});
