import { Code } from '@connectrpc/connect';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { Listeners } from '../async/listeners.js';
import { ClientError } from '../client-error.js';
import type { ChatEvent } from '../types.js';
import type { ChatSnapshot } from './chat-snapshot.js';
import { LiveList, type ListChange } from './live-list.js';

beforeEach(() => {
  vi.useFakeTimers();
  return () => void vi.useRealTimers();
});

const unavailable = new ClientError(Code.Unavailable, 'STORE_UNAVAILABLE', '');

/** A list on a connected model. Its first request is running, and the test ends each one with `respond`. */
async function start(changed: ListChange = 'savedChanged', dropsOutdated = false) {
  const [events, changes] = [new Listeners<ChatEvent>(), new Listeners<void>()];
  const requests: ((response: string[] | Error) => void)[] = [];
  const onItems = vi.fn();
  const list = new LiveList<string>(
    async () =>
      new Promise((resolve, reject) => {
        requests.push((response) => (response instanceof Error ? reject(response) : resolve(response)));
      }),
    { onItems, dropsOutdated },
  );
  onTestFinished(() => list.close());
  let state = 'connected';
  const getSnapshot = () => ({ connection: { state } }) as ChatSnapshot;
  list.start({ getSnapshot, subscribe: (one) => changes.add(one), on: (one) => events.add(one) }, changed);
  const pass = async (milliseconds = 100) => vi.advanceTimersByTimeAsync(milliseconds);
  await pass();
  return {
    list,
    requests,
    onItems,
    pass,
    respond: async (response: string[] | Error) => {
      requests.at(-1)?.(response);
      await pass();
    },
    emit: async (event: ChatEvent) => {
      events.call(event);
      await pass();
    },
    become: async (next: 'connected' | 'reconnecting') => {
      state = next;
      changes.call();
      await pass();
    },
  };
}

it('loads after its event, a resync of everything and a new connection', async () => {
  const { requests, respond, emit, become } = await start();
  const steps = [
    () => emit({ type: 'foldersChanged' }),
    () => emit({ type: 'resync', conversationId: 'c' }),
    () => become('connected'),
    () => become('reconnecting'),
    () => become('connected'),
    () => emit({ type: 'savedChanged' }),
    () => emit({ type: 'resync', conversationId: undefined }),
  ];
  const counts = [];
  for (const step of steps) {
    await respond([]);
    await step();
    counts.push(requests.length);
  }
  expect(counts).toEqual([1, 1, 1, 1, 2, 3, 4]);
});

it('loads once more for all changes during a load, and lets callers wait for that', async () => {
  const { list, requests, respond, emit } = await start();
  await emit({ type: 'savedChanged' });
  const loaded = list.load().then(() => list.getSnapshot());
  await respond(['old']);
  await respond(['new']);
  expect([await loaded, requests.length]).toEqual([{ items: ['new'] }, 2]);
});

it('compares an event during a load with the items of that load', async () => {
  let isListed = false;
  const { requests, onItems, respond, emit } = await start(() => isListed);
  onItems.mockImplementation(() => (isListed = true));
  await emit({ type: 'conversationLeft', conversationId: 'c' });
  await respond(['c']);
  expect(requests).toHaveLength(2);
});

it('does not replace the result of a change by an older load', async () => {
  const { list, onItems, respond } = await start();
  list.set(['changed']);
  await respond(['old']);
  await respond(['changed', 'later']);
  expect(onItems.mock.calls).toEqual([[['changed']], [['changed', 'later']]]);
});

it.each([unavailable, new ClientError(Code.Internal, 'INTERNAL', '')])(
  'reports and repeats a load that fails with $reason while the stream stays connected',
  async (error) => {
    const { list, respond, emit, pass } = await start();
    await respond(['old']);
    await emit({ type: 'savedChanged' });
    await respond(error);
    expect(list.getSnapshot()).toEqual({ items: ['old'], error });
    await pass(5_000);
    await respond(['due']);
    expect(list.getSnapshot()).toEqual({ items: ['due'] });
  },
);

it('waits longer after each failure in a row', async () => {
  const { requests, respond, pass } = await start();
  await respond(unavailable);
  await pass(5_000);
  await respond(unavailable);
  await pass(5_000);
  expect(requests).toHaveLength(2);
  await pass(5_000);
  expect(requests).toHaveLength(3);
});

it('can ignore a response that a change has overtaken', async () => {
  const { onItems, respond, emit } = await start('savedChanged', true);
  await emit({ type: 'savedChanged' });
  await respond(['outdated']);
  await respond(['current']);
  expect(onItems.mock.calls).toEqual([[['current']]]);
});

it('repeats a failed load even if a page was added meanwhile', async () => {
  const { list, requests, respond, pass } = await start();
  await respond(unavailable);
  await list.loadWith(async () => Promise.resolve(['page']));
  await pass(5_000);
  expect(requests).toHaveLength(2);
});

it('does not repeat a load that is refused', async () => {
  const error = new ClientError(Code.PermissionDenied, 'REFUSED', '');
  const { list, requests, respond, pass } = await start();
  await respond(error);
  await pass(60_000);
  expect([list.getSnapshot(), requests.length]).toEqual([{ error }, 1]);
});

it('neither loads nor reports anything after it is closed', async () => {
  const { list, requests, onItems, respond, emit } = await start();
  await emit({ type: 'savedChanged' });
  list.close();
  await respond(['late']);
  expect([requests.length, onItems.mock.calls]).toEqual([1, []]);
});
