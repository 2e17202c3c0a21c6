import { expect, it } from 'vitest';
import { respondingWith } from '../../../test/testkit/client/responding-with.js';
import type { ChatEvent } from '../types.js';
import { DirectReceipts } from './direct-receipts.js';

/** A model and a client whose servers report the read position `readSeq`. */
function start() {
  const told = new Set<(event: ChatEvent) => void>();
  const changed = new Set<() => void>();
  const world = { state: 'connected', readSeq: 0, withheld: false, asked: [] as number[] };
  const listReaders = async ({ seq }: { readonly seq: bigint }) => {
    world.asked.push(Number(seq));
    const { readSeq, withheld } = world;
    return Promise.resolve({ members: [], count: 0, readSeq: BigInt(readSeq), withheld });
  };
  const parts = {
    client: respondingWith(listReaders),
    model: {
      on: (listener: (event: ChatEvent) => void) => told.add(listener),
      subscribe: (listener: () => void) => changed.add(listener),
      getSnapshot: () => ({ connection: { state: world.state } }),
    },
  };
  const reading = DirectReceipts.of(parts as unknown as Parameters<typeof DirectReceipts.of>[0]);
  const settle = async () => new Promise((resolve) => setImmediate(resolve));
  const connect = async (state: string) => {
    world.state = state;
    for (const listener of changed) listener();
    return settle();
  };
  const tell = (readSeq: number) => {
    for (const listener of told)
      listener({ type: 'readerMoved', conversationId: 'c', accountId: 'ben', readSeq });
  };
  return { world, reading, settle, connect, tell };
}

it('marks the last message on the screen that was read, and asks again after each connection', async () => {
  const { world, reading, settle, connect, tell } = start();
  world.readSeq = 4;
  const [first, second] = [reading.watch('c', 3), reading.watch('c', 6)];
  await settle();
  expect([world.asked, reading.last('c')]).toEqual([[6], 3]);
  tell(5);
  expect(reading.last('c')).toBe(3);
  tell(6);
  // A delayed event with an older position.
  tell(5);
  expect(reading.last('c')).toBe(6);
  await connect('reconnecting');
  world.readSeq = 7;
  await connect('connected');
  expect([world.asked, reading.readSeq('c')]).toEqual([[6, 6], 7]);
  // One of the two hides what it reads now.
  await connect('reconnecting');
  world.withheld = true;
  await connect('connected');
  expect(reading.last('c')).toBe(0);
  for (const end of [first, second]) end();
  await connect('reconnecting');
  await connect('connected');
  expect(world.asked).toEqual([6, 6, 6]);
});

it('asks for a row of a list once for each connection, and only while it is on the screen', async () => {
  const { world, reading, settle, connect, tell } = start();
  const leave = reading.follow('c', 3);
  await settle();
  leave();
  const end = reading.follow('c', 4);
  await settle();
  tell(4);
  expect([world.asked, reading.readSeq('c'), reading.last('c')]).toEqual([[3], 4, 0]);
  await connect('reconnecting');
  await connect('connected');
  expect(world.asked).toEqual([3, 4]);
  end();
  await connect('reconnecting');
  await connect('connected');
  expect(world.asked).toEqual([3, 4]);
  reading.follow('c', 5);
  await settle();
  expect(world.asked).toEqual([3, 4, 5]);
});
