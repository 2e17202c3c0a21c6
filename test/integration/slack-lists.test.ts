import { expect, it } from 'vitest';
import { maxTextBytes } from '../../src/model/limits.js';
import { channelId } from '../../src/transport/slack/ids.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { password } from '../testkit/domain/test-chat.js';
import { openPorts } from '../testkit/server/chat-ports.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

type Listed = Record<string, unknown[]> & { response_metadata: { next_cursor: string } };

async function start() {
  const inner = new MemoryStore();
  const counts = { rows: 0 };
  const store = storeOver(inner, {
    read: async (requests, options) => {
      const snapshot = await inner.read(requests, options);
      counts.rows += snapshot.results.flat().length;
      return snapshot;
    },
  });
  // Jobs read rows too, whenever their timers fire.
  const world = await startBotWorld({ store, isMyTurn: () => false });
  const { chat, clock, ann, id, addBot } = world;
  const { named } = await addBot('app');
  const { token } = await chat.bots.createToken(ann, { ...named, scope: 'manage', reach: 'all', label: '' });
  const { webAddress } = await openPorts(() => chat, { now: () => clock.now });
  const page = async (method: string, fields: Record<string, string>) => {
    const body = new URLSearchParams({ token, channel: channelId(id), ...fields });
    const response = await fetch(`${webAddress}/slack/api/${method}`, { method: 'POST', body });
    return (await response.json()) as Listed;
  };
  /** The items of each page, and the rows that were read for all of them. */
  const list = async (method: string, field: string, limit: number, first = '') => {
    const before = counts.rows;
    const pages: unknown[][] = [];
    let cursor = first;
    do {
      const listed = await page(method, { limit: `${limit}`, cursor, types: 'private_channel' });
      pages.push(listed[field] ?? []);
      cursor = listed.response_metadata.next_cursor;
    } while (cursor !== '');
    return { pages, rows: counts.rows - before };
  };
  let people = 0;
  const addPeople = async (count: number) => {
    const usernames = Array.from({ length: count }, () => `p${(people += 1)}`);
    await Promise.all(usernames.map(async (username) => chat.accounts.create({ username, password })));
    await chat.groups.addMembers(ann, { conversationId: id, usernames, allHistory: false });
  };
  return { ...world, token, page, list, addPeople };
}

it('reads about twice as many rows for all pages of a list that is twice as long', async () => {
  const { chat, ann, id, token, list, addPeople } = await start();
  const bot = await chat.sessions.authenticate(token);
  const lists = [
    ['users.list', 'members'],
    ['conversations.members', 'members'],
    ['conversations.list', 'channels'],
    ['conversations.history', 'messages'],
  ] as const;
  const rounds: number[][] = [];
  for (const round of [1, 2]) {
    await addPeople(80);
    for (let i = 0; i < 80; i += 1) {
      await chat.bots.createGroup(bot, groupOf({ clientGroupId: `g${round}-${i}` }));
      await write(chat, ann, id, 'hello');
    }
    const rows = [];
    for (const [method, field] of lists) {
      const { pages, ...read } = await list(method, field, 10);
      const items = pages.flat().map((item) => JSON.stringify(item));
      expect(new Set(items).size, method).toBe(items.length);
      expect(items.length, method).toBeGreaterThan(80 * round);
      rows.push(read.rows);
    }
    rounds.push(rows);
  }
  const [small = [], large = []] = rounds;
  for (const [i, [method]] of lists.entries()) expect(large[i], method).toBeLessThan(2.5 * (small[i] ?? 0));
});

it('lists the users as of the first page or later', async () => {
  const { clock, page, list, addPeople } = await start();
  await addPeople(10);
  const { members, response_metadata: early } = await page('users.list', { limit: '2' });
  clock.now += 1;
  await addPeople(10);
  expect((await list('users.list', 'members', 2)).pages.flat()).toHaveLength(23);
  const rest = (await list('users.list', 'members', 2, early.next_cursor)).pages.flat();
  const all = [...(members ?? []), ...rest].map((one) => (one as { name: string }).name);
  expect(new Set(all).size).toBe(all.length);
  expect(all).toEqual(expect.arrayContaining(['ann', 'ben', 'p1', 'p5', 'p10']));
});

it('ends a page of history by its bytes', async () => {
  const { chat, ann, id, list } = await start();
  for (let i = 0; i < 200; i += 1) await write(chat, ann, id, `${i}`.padEnd(maxTextBytes, 'x'));
  const { pages } = await list('conversations.history', 'messages', 200);
  expect(pages[0]?.length).toBeLessThan(200);
  const numbers = pages.flat().map((one) => Number.parseInt((one as { text: string }).text, 10));
  expect(numbers.slice(0, 200)).toEqual(Array.from({ length: 200 }, (_, i) => 199 - i));
});
