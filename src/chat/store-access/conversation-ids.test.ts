import { expect, it } from 'vitest';
import { MemoryStore } from '../../../test/testkit/store/memory-store.js';
import type { KeyRange, Store } from '../../storage/kv/store.js';
import { partitions } from '../tables/partitions.js';
import { tables } from '../tables/tables.js';
import { conversationIds, groupRange } from './conversation-ids.js';

const ids = ['-a', 'Aa', 'Ab', 'fz', 'g-', 'ga', 'gz', 'h-', 'zz'].map((id) => id.padEnd(22, 'x'));
const between = (from: number, to: number): KeyRange => ({
  start: partitions.conversation.of(ids[from] ?? '').end,
  end: partitions.conversation.of(ids[to] ?? '').start,
});

it.each([
  ['all conversations', partitions.conversation.all(), ids],
  ['the groups', groupRange(), ids.slice(4, 7)],
  ['those between two', between(1, 5), ids.slice(2, 5)],
  ['nothing in an inverted range', between(5, 1), []],
])('finds %s by reading small ranges', async (_, range, expected) => {
  const store = new MemoryStore();
  for (const id of ids)
    await store.commit({
      checks: [],
      writes: [{ type: 'put', key: tables.head.key(id), value: Buffer.of(1) }],
    });
  const read: Store['read'] = async (requests) => {
    for (const request of requests) expect(await store.count(request as KeyRange)).toBeLessThanOrEqual(2);
    return store.read(requests);
  };
  const found: string[] = [];
  for await (const id of conversationIds({ read }, range)) found.push(id);
  expect(found.sort()).toEqual(expected);
});
