import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import type { Caller, Kinds } from '../../src/chat/context/types.js';
import { ListOrders, type ListLimits, type ListPosition } from '../../src/chat/conversations/list-orders.js';
import type { ListQuery } from '../../src/chat/conversations/list-reader.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { Accesses } from '../../src/chat/membership/access.js';
import { GroupPeople } from '../../src/chat/membership/group-people.js';
import { lastTimes, readOwnDirects } from '../../src/chat/membership/own-directs.js';
import { readOwnGroups } from '../../src/chat/membership/own-groups.js';
import { Usernames } from '../../src/chat/people/usernames.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { BarrierStore, withReadBarrier } from '../../src/storage/kv/read-barrier.js';
import type { Store } from '../../src/storage/kv/store.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { howOften } from '../testkit/runner/how-often.js';
import { LaggingReplica } from '../testkit/store/lagging-replica.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const accessesOf = (store: Store) => new Accesses(store, new Usernames(store), new GroupPeople(store));

/** Reads everything and sorts it. */
async function plainList(store: Store, { accountId, kinds, pinnedFirst }: ListQuery) {
  const directs = kinds.includes('direct') ? (await readOwnDirects(store, accountId)).conversations : [];
  const groups = kinds.includes('group')
    ? (await readOwnGroups(store, accessesOf(store), accountId)).groups
    : [];
  const times = await lastTimes(store, directs);
  return [...directs, ...groups]
    .map((own) => {
      const time = 'access' in own ? own.access.head.lastTime : (times.get(own.id) ?? 0);
      return { own, id: own.id, time: time + (pinnedFirst && own.entry.section === 'pinned' ? 2 ** 52 : 0) };
    })
    .sort((a, b) => b.time - a.time || (a.id < b.id ? -1 : 1));
}

/** A node whose member lags, and whose feed moves only when the test says so. */
function listingNode(shared: Store, limits: ListLimits) {
  const store = new BarrierStore(new LaggingReplica(shared));
  const orders = new ListOrders(store, accessesOf(store), { shortList: 2, ...limits });
  let position = 0;
  return {
    async follow() {
      const { revision } = await shared.read([]);
      if (position === revision) return;
      for await (const batch of store.changes(position)) {
        orders.take(batch);
        position = batch.revision;
        if (position === revision) return;
      }
    },
    async skip() {
      position = (await store.read([])).revision;
      orders.take(undefined);
    },
    async check(query: ListQuery, size: number, pages: number) {
      const rest = await plainList(shared, query);
      let after: ListPosition | undefined;
      for (let page = 0; page < pages && (page === 0 || after); page += 1) {
        const expected = rest.splice(0, size);
        const found = await withReadBarrier(async () => orders.page(query, after, size));
        after = found.next;
        expect(found.conversations).toEqual(expected.map(({ own }) => own));
        expect(after?.time).toBe(rest.length > 0 ? expected.at(-1)?.time : undefined);
        expect(found.moreArchived).toBe(rest.some(({ own }) => own.entry.section === 'archive'));
      }
    },
  };
}

it.each([1, 2, 3].slice(0, howOften(1, 3)))(
  'lists what reading everything would, whatever the feed does (seed %i)',
  async (seed) => {
    const numbers = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 5_000 });
    const pick = <T>(items: readonly T[]) => items[(numbers.pop() ?? 0) % items.length] as T;
    const shared = new MemoryStore();
    await raiseSchema(shared);
    const first = await startChat({ store: shared });
    const writers = [first, await startChat({ store: shared, clock: first.clock })];
    const ann = await first.join('ann');
    const owner = await first.join('owner');
    const people: [string, Caller][] = [];
    for (let i = 0; i < 20; i += 1) people.push([`person${i}`, await first.join(`person${i}`)]);
    const ids = [(await say(first.chat, ann, 'ann', 'a note')).conversationId];
    const groups: string[] = [];
    const nodes = [{}, { segmentSize: 2 }, { cachedRanks: 30 }].map((limits) => listingNode(shared, limits));

    for (let step = 0; step < 250; step += 1) {
      const { chat } = pick(writers);
      const [username, person] = pick(people);
      const [id, conversationId = ''] = [pick([...ids, ...groups]), pick<string | undefined>(groups)];
      const message = { text: 'hi', clientMessageId: randomUUID(), knownSeq: undefined };
      const often = [
        async () => ids.push((await say(chat, person, 'ann', 'hi')).conversationId),
        async () => ids.push((await say(chat, ann, username, 'hi')).conversationId),
        async () => chat.messages.send(owner, { ...message, target: { conversationId } }),
        async () => chat.conversations.setSection(ann, id, pick(['main', 'pinned', 'archive'] as const)),
        async () => chat.groups.addMembers(owner, { conversationId, usernames: ['ann'], allHistory: false }),
        async () => groups.push((await chat.groups.create(owner, groupOf({ usernames: ['ann'] }))).id),
        async () => chat.blocks.block(ann, username),
        async () => chat.blocks.unblock(ann, username),
      ];
      const act = pick<() => Promise<unknown>>([
        ...often,
        ...often,
        async () => chat.conversations.markRead(ann, { conversationId: id, seq: 1 }),
        async () => chat.conversations.setNotifications(ann, { username, notifications: undefined }),
        async () => chat.groups.leave(ann, conversationId),
        async () => chat.groups.removeMember(owner, { conversationId, username: 'ann', ban: false }),
        async () => chat.groups.delete(owner, conversationId),
        async () => chat.accounts.delete(person, { password }),
      ]);
      first.clock.now += pick([0, 1, 1_000]);
      await act().catch((error: unknown) => expect(error).toBeInstanceOf(ChatError));
      await settled(shared);
      for (const node of nodes) {
        const fate = pick(Array.from({ length: 30 }, (_, i) => i));
        if (fate === 0) await node.skip();
        else if (fate > 1) await node.follow();
        if (pick([true, false])) continue;
        const kinds = pick<Kinds>([['direct'], ['group'], ['direct', 'group'], ['direct', 'group']]);
        const query = { accountId: ann.accountId, kinds, pinnedFirst: kinds.length > 1 };
        await node.check(query, pick([1, 3, 7]), pick([1, 1, 1, 8]));
      }
    }
    expect(new Set([...ids, ...groups]).size).toBeGreaterThan(20);
  },
);

/** Deletions go on in the background. */
async function settled(store: Store): Promise<void> {
  do await setImmediate();
  while ((await store.count(tables.task.range())) > 0);
}

/** Ann has a group and 200 newer conversations. She lists them through one node, and writes through another. */
async function longList() {
  const shared = new MemoryStore();
  await raiseSchema(shared);
  const { chat: other, clock, join } = await startChat({ store: shared });
  const ann = await join('ann');
  const group = await other.groups.create(ann, groupOf({}));
  const send = async (username: string) => {
    clock.now += 1;
    await say(other, ann, username, 'hi');
  };
  for (let i = 0; i < 200; i += 1) {
    await other.accounts.create({ username: `person${i}`, password });
    await send(`person${i}`);
  }
  const replica = new LaggingReplica(shared);
  let rows = 0;
  const counting = storeOver(replica, {
    async read(requests, options) {
      const snapshot = await replica.read(requests, options);
      rows += snapshot.results.flat().length;
      return snapshot;
    },
  });
  const isMyTurn = () => false;
  const { chat } = await startChat({ store: new BarrierStore(counting), clock, isMyTurn });
  const list = async (pageSize = 2) => {
    [rows, replica.quorumReads] = [0, 0];
    const request = { pageSize, pageToken: '', kinds: ['direct', 'group'] as const };
    const { items, nextPageToken } = await withReadBarrier(async () => chat.conversations.list(ann, request));
    return { titles: items.map(({ title }) => title), nextPageToken, rows, quorumReads: replica.quorumReads };
  };
  return { shared, replica, group, send, list };
}

it('reads only the page and what has changed, with one quorum read', async () => {
  const { send, list } = await longList();
  expect((await list()).rows).toBeLessThan(420);
  await send('person7');
  const warm = await list();
  expect(warm).toMatchObject({ titles: ['person7', 'person199'], quorumReads: 1 });
  expect(warm.rows).toBeLessThan(20);
});

it('includes what another node has acknowledged while the feed stands still (G6)', async () => {
  const { replica, send, list } = await longList();
  await list();
  await send('person3');
  await list();
  onTestFinished(replica.holdFeed());
  await send('person7');
  expect(await list()).toMatchObject({ titles: ['person7', 'person3'], quorumReads: 1 });
});

it('promises no further page for a group of which only the entry is left (G11)', async () => {
  const { shared, group, list } = await longList();
  await shared.commit({ checks: [], writes: [{ type: 'delete', key: tables.member.key(group.id, 'ann') }] });
  expect(await list(200)).toMatchObject({ nextPageToken: '' });
});
