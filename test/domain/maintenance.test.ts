import { expect, it, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const minute = 60_000;

async function startTwo() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat, clock } = await startChat({ store });
  const other = (await startChat({ store, clock })).chat.maintenance;
  return { store, clock, own: chat.maintenance, other };
}

it('tells all nodes, survives a restart, and expires without a commit', async () => {
  const { store, clock, own, other } = await startTwo();
  const end = await own.begin('root', 'beta', 30 * minute);
  const commit = vi.spyOn(store, 'commit');
  expect([...own.current]).toEqual([['beta', clock.now + 30 * minute]]);
  await eventually('the other node knows', () => other.current.has('beta'));
  const restarted = (await startChat({ store, clock })).chat.maintenance;
  clock.now = end - 1;
  expect(restarted.current.get('beta')).toBe(end);
  clock.now = end;
  for (const node of [own, other, restarted]) expect(node.current.size).toBe(0);
  await own.end('root', 'beta');
  expect(commit).not.toHaveBeenCalled();
});

it('ends early on all nodes, and only for the named one', async () => {
  const { own, other } = await startTwo();
  for (const nodeId of ['alpha', 'beta']) await own.begin('root', nodeId, minute);
  await other.end('root', 'beta');
  await eventually('the first node knows', () => !own.current.has('beta'));
  expect([...own.current.keys()]).toEqual(['alpha']);
});

it('is not prolonged by a clock that is set back, or by a store that cannot be read', async () => {
  const { store, clock, own } = await startTwo();
  await own.begin('root', 'beta', minute);
  clock.now -= 60 * minute;
  expect(own.current.size).toBe(0);
  clock.now += 60 * minute;
  vi.spyOn(store, 'read').mockRejectedValue(new StoreError('UNAVAILABLE', 'no majority'));
  await expect(own.load()).rejects.toThrow('no majority');
  expect(own.current.size).toBe(0);
});
