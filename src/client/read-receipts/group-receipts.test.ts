import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { respondingWith } from '../../../test/testkit/client/responding-with.js';
import { ClientError } from '../client-error.js';
import { GroupReceipts } from './group-receipts.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function start(group: object = { readReceipts: 'optional', memberCount: 200 }) {
  const world = { count: 0, withheld: false, fails: false, asked: [] as number[] };
  const listReaders = async ({ seq }: { readonly seq: bigint }) => {
    world.asked.push(Number(seq));
    if (world.fails) throw ClientError.from(new TypeError('the network is gone'));
    return Promise.resolve({ members: [], count: world.count, readSeq: 0n, withheld: world.withheld });
  };
  const parts = {
    client: respondingWith(listReaders),
    model: {
      getSnapshot: () => ({ connection: { state: 'connected' }, conversations: [{ id: 'g', group }] }),
    },
  };
  return { world, reading: GroupReceipts.of(parts as unknown as Parameters<typeof GroupReceipts.of>[0]) };
}

const sent = (seq: number) => ({ conversationId: 'g', seq });

it('asks every 10 seconds for the newest message, until somebody has read it', async () => {
  const { world, reading } = start();
  for (const seq of [3, 6]) reading.watch(sent(seq));
  await vi.advanceTimersByTimeAsync(5_000);
  reading.watch(sent(7));
  await vi.advanceTimersByTimeAsync(4_999);
  expect([world.asked, reading.isRead(sent(3))]).toEqual([[6], false]);
  world.count = 1;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(world.asked).toEqual([6, 7]);
  const messages = [sent(3), sent(7), sent(8), { ...sent(5), threadSeq: 3 }];
  expect(messages.map((one) => reading.isRead(one))).toEqual([true, true, false, false]);
  expect(vi.getTimerCount()).toBe(0);
});

it('stops when the message leaves the screen, or its readers are hidden', async () => {
  const { world, reading } = start();
  const leave = reading.watch(sent(3));
  await vi.advanceTimersByTimeAsync(0);
  leave();
  await vi.advanceTimersByTimeAsync(60_000);
  world.withheld = true;
  reading.watch(sent(4));
  await vi.advanceTimersByTimeAsync(60_000);
  expect(world.asked).toEqual([3, 4]);
});

it('asks once for a message that is only glanced at', async () => {
  const { world, reading } = start();
  for (const seq of [3, 3]) reading.glance(sent(seq));
  await vi.advanceTimersByTimeAsync(60_000);
  world.count = 1;
  for (const seq of [3, 4]) reading.glance(sent(seq));
  await vi.advanceTimersByTimeAsync(60_000);
  expect([world.asked, reading.isRead(sent(4))]).toEqual([[3, 4], true]);
});

it('asks again at the next glance if no server has answered', async () => {
  const { world, reading } = start();
  for (const fails of [true, false, false]) {
    world.fails = fails;
    reading.glance(sent(3));
    await vi.advanceTimersByTimeAsync(1);
  }
  expect(world.asked).toEqual([3, 3]);
});

it('does not take a message from before the receipts for read when a later one is', async () => {
  const { world, reading } = start();
  world.withheld = true;
  reading.watch(sent(3));
  await vi.advanceTimersByTimeAsync(0);
  Object.assign(world, { withheld: false, count: 1 });
  reading.watch(sent(6));
  await vi.advanceTimersByTimeAsync(60_000);
  expect([2, 3, 5, 6].map((seq) => reading.isRead(sent(seq)))).toEqual([false, false, true, true]);
});

it.each([{ memberCount: 3 }, { readReceipts: 'required', memberCount: 201 }])(
  'never asks in %j',
  async (group) => {
    const { world, reading } = start(group);
    reading.glance(sent(2));
    reading.watch(sent(3));
    await vi.advanceTimersByTimeAsync(60_000);
    expect(world.asked).toEqual([]);
  },
);
