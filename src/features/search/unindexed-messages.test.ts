import { pack } from 'msgpackr';
import { beforeEach, expect, it } from 'vitest';
import { tables } from '../../chat/tables/tables.js';
import { UnindexedMessages } from './unindexed-messages.js';

let kept: UnindexedMessages;
const put = (seq: number, text: string | null) => ({
  type: 'put' as const,
  key: tables.message.key('c', seq),
  value: pack([1, 0, 1, 1, 'id', text, null]),
});
const texts = (from: number, to: number, revision = 0) =>
  kept.find({ id: 'c', from, to }, revision)?.map(({ record }) => record.text);

beforeEach(() => {
  kept = new UnindexedMessages();
  kept.take({ revision: 5, changes: [put(3, 'a'), put(4, 'b')] });
});

it('has the latest texts, until the last one was taken', () => {
  kept.take({ revision: 6, changes: [put(1, 'old'), put(3, 'edited'), put(4, null), put(5, 'c')] });
  expect(texts(3, 5, 6)).toEqual(['edited', null]);
  expect(texts(5, 6)).toEqual(['c']);
  expect(texts(5, 6)).toBeUndefined();
});

it('has nothing that the feed has not brought', () => {
  expect([texts(2, 5), texts(3, 6), texts(3, 5, 6)]).toEqual([undefined, undefined, undefined]);
});

it.each([
  ['a gap in the feed', undefined],
  ['a gap in the numbers', [put(6, 'x')]],
  ['a removed row', [{ type: 'delete' as const, key: tables.message.key('c', 3) }]],
  ['damage', [{ ...put(3, ''), value: Buffer.of(1) }]],
  [
    'many other changes',
    [{ type: 'put' as const, key: tables.schema.key(), value: Buffer.alloc(17_000_000) }],
  ],
])('leaves messages to a read after %s', (_, changes) => {
  kept.take(changes && { revision: 6, changes });
  expect(texts(3, 5)).toBeUndefined();
});
