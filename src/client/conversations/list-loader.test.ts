import { expect, it } from 'vitest';
import { plainRandom } from '../../../test/testkit/client/scripted-servers.js';
import { FakeClock } from '../../../test/testkit/time/fake-clock.js';
import type { Conversation } from '../types.js';
import { ConversationList } from './conversation-list.js';
import { ListLoader } from './list-loader.js';

type Page = { readonly items: readonly Conversation[]; readonly nextPageToken: string };

function start() {
  const clock = new FakeClock();
  const requests: ((page?: Page) => void)[] = [];
  const list = new ConversationList('me');
  const loader = new ListLoader({
    client: {
      clock,
      random: plainRandom(),
      listConversations: () =>
        new Promise((resolve) =>
          requests.push((page = { items: [], nextPageToken: '' }) => {
            resolve(page);
          }),
        ),
    },
    list,
    pageSize: 50,
    kinds: ['direct'],
    signal: new AbortController().signal,
    onChange: () => undefined,
    onRefused: () => undefined,
  });
  return { clock, requests, list, loader };
}

it('loads again for a conversation that is asked for at the very end of a pass', async () => {
  // The end of a pass takes a few microtasks, and events can arrive between any two of them.
  for (let delay = 0; delay < 20; delay += 1) {
    const { clock, requests, loader } = start();
    loader.loadMissing();
    requests[0]?.();
    for (let i = 0; i < delay; i += 1) await Promise.resolve();
    loader.find('new');
    await clock.pass(1_000);
    expect([delay, requests.length]).toEqual([delay, 2]);
  }
});

it('loads again what becomes outdated while it is loaded', async () => {
  const { clock, requests, list, loader } = start();
  const item = (unreadCount: number): Conversation => ({
    id: 'a',
    title: 'ann',
    members: [],
    lastMessage: undefined,
    headSeq: 3,
    readSeq: 0,
    unreadCount,
    closed: false,
  });
  loader.loadMissing();
  requests[0]?.({ items: [item(0)], nextPageToken: '' });
  await clock.pass(0);
  list.want('a');
  loader.loadMissing();
  list.apply({ type: 'blocksChanged' });
  requests[1]?.({ items: [item(3)], nextPageToken: 'more' });
  await clock.pass(1_000);
  // The first request was sent before the change, so its answer is no help.
  expect([requests.length, list.wanted()]).toEqual([3, ['a']]);
  requests[2]?.({ items: [item(0)], nextPageToken: 'more' });
  await clock.pass(1_000);
  expect([requests.length, list.wanted(), list.get('a')?.unreadCount]).toEqual([3, [], 0]);
});

it('asks for estimated counts again every minute, until they are exact', async () => {
  const { clock, requests, list, loader } = start();
  const exact = { id: 'a', title: 'ann', members: [], headSeq: 3, readSeq: 0, unreadCount: 2, closed: false };
  const estimate = { items: [{ ...exact, unreadCount: 3, estimated: true }], nextPageToken: '' };
  loader.loadMissing();
  requests[0](estimate);
  await clock.pass(0);
  await clock.pass(59_000);
  loader.loadMissing();
  expect([requests.length, list.get('a').unreadCount]).toEqual([1, 3]);
  await clock.pass(1_000);
  requests[1](estimate);
  await clock.pass(60_000);
  requests[2]({ items: [exact], nextPageToken: '' });
  await clock.pass(600_000);
  expect([requests.length, list.get('a').unreadCount]).toEqual([3, 2]);
});
