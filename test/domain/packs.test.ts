import { randomBytes } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { BlobReconciler } from '../../src/chat/blob-replication/blob-reconciler.js';
import { readPacks } from '../../src/chat/packs/conversation-packs.js';
import type { PackTotals } from '../../src/chat/packs/pack-tables.js';
import { PackingThrottle } from '../../src/chat/packs/packing-throttle.js';
import type { PacksOptions } from '../../src/chat/packs/packs.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Store } from '../../src/storage/kv/store.js';
import {
  MemoryContents,
  historyOf,
  inStore,
  leftOver,
  packedText,
  newGroup,
  packing,
  sendMany,
} from '../testkit/domain/packs.js';
import { directIndex } from '../testkit/domain/search-index.js';
import {
  Subscriber,
  plainHasher,
  say,
  silentLogger,
  startChat,
  type TestClock,
} from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const hour = 3_600_000;
const kinds = ['direct', 'group'] as const;

async function start(options: PacksOptions = {}) {
  const [store, contents] = [new MemoryStore(), new MemoryContents()];
  await raiseSchema(store);
  const node = await startChat({ store, ...packing(contents, options) });
  const [ann, ben] = [await node.join('ann'), await node.join('ben')];
  const { conversationId: id } = await say(node.chat, ann, 'ben', 'the firstword of all');
  /** A node that has cached nothing. */
  const another = async (own: Store = store, more: PacksOptions = {}) => {
    const parts = { ...packing(contents, { ...options, ...more }), search: { index: directIndex() } };
    return (await startChat({ store: own, clock: node.clock, ...parts })).chat;
  };
  return { ...node, contents, ann, ben, id, another };
}

function reconcilerOf(store: Store, contents: MemoryContents, clock: TestClock) {
  const time = () => clock.now;
  const context = { store, hasher: plainHasher, now: time, elapsed: time, random: randomBytes };
  return new BlobReconciler({ ...context, logger: silentLogger }, contents);
}

it('answers the same before and after packing, and takes every change to packed messages', async () => {
  const { chat, store, join, ann, ben, another } = await start();
  const cat = await join('cat');
  const id = await newGroup(chat, ann, ['ben']);
  const at = (seq: number) => ({ conversationId: id, seq });
  const request = { target: { conversationId: id }, text: 'a rareword', clientMessageId: 'one', knownSeq: 0 };
  const { seq } = await chat.messages.send(ann, request);
  await chat.changes.edit(ann, { ...at(seq), text: 'the rareword', clientEditId: 'e' });
  await chat.changes.react(ben, { ...at(seq), emoji: '👍', remove: false });
  await sendMany(chat, [ann], id, 60);
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['cat'], allHistory: false });
  const stream = new Subscriber(chat, ben, { kinds });
  const { resumeToken } = await stream.caughtUp();
  await sendMany(chat, [ann, cat], id, 30);
  await chat.messages.delete(ann, { conversationId: id, seqs: [10], forEveryone: true });

  const answers = async () => {
    const other = await another();
    const resumed = new Subscriber(other, ben, { kinds, resumeToken });
    await resumed.caughtUp();
    const page = { pageSize: 100, pageToken: '' };
    return {
      histories: [await historyOf(other, ben, id), await historyOf(other, cat, id)],
      jump: await other.messages.list(ben, {
        ...page,
        target: { conversationId: id },
        beforeSeq: 20,
        afterSeq: undefined,
      }),
      quoted: await other.changes.get(cat, { conversationId: id, seqs: [seq, 70] }),
      versions: await other.changes.listVersions(ben, at(seq)),
      list: await other.conversations.list(ben, { ...page, kinds }),
      unread: await other.messages.listUnread(ben, { ...page, kinds }),
      found: (await other.search.find(ben, { ...page, query: 'rareword' })).hits,
      missed: resumed.texts(),
      resent: await other.messages.send(ann, request),
    };
  };
  const before = await answers();
  expect([before.found.length, before.missed.filter(Boolean).length, before.resent.seq]).toEqual([
    1,
    30,
    seq,
  ]);
  await chat.packer.survey();
  expect(await inStore(store, id)).toBeLessThan(8);
  expect(await store.count({ start: tables.senders.key(id, 0), end: tables.senders.key(id, 99) })).toBe(0);
  expect(await answers()).toEqual(before);

  // A subscriber hears nothing of packing, and all of the changes.
  await chat.changes.edit(ann, { ...at(seq), text: 'one rareword', clientEditId: 'f' });
  await chat.changes.pin(ann, { ...at(seq), remove: false });
  await chat.messages.delete(ann, { conversationId: id, seqs: [11, 12], forEveryone: true });
  await chat.messages.send(ben, { ...request, text: 'a reply', replyTo: seq, knownSeq: undefined });
  await stream.message('a reply');
  expect(stream.texts().filter(Boolean)).toHaveLength(31);
  const changed = await answers();
  expect(changed.histories[0]?.filter(({ deleted }) => deleted).map((one) => one.seq)).toEqual([10, 11, 12]);
  expect(changed.found).toMatchObject([{ message: { text: 'one rareword', pinned: true } }]);
  await chat.packer.survey();
  expect(await inStore(store, id)).toBeLessThan(8);
  expect(await answers()).toEqual(changed);
});

it('packs whole packs of a busy conversation, and nearly all of it once it is old or space is short', async () => {
  let totals: PackTotals | undefined;
  const options = { keep: 2_000, onTotals: (now: PackTotals) => (totals = now) };
  const { chat, store, clock, ann, ben, id, another } = await start(options);
  await sendMany(chat, [ann, ben], id, 4_199);
  await chat.packer.follow();
  expect(await inStore(store, id)).toBe(4_200 - 2_048);
  clock.now += 7 * 24 * hour;
  await sendMany(chat, [ann], id, 600);
  await (await another(store, { enabled: false })).packer.survey();
  expect(await inStore(store, id)).toBe(4_800 - 2_048);
  await chat.packer.survey();
  expect(await inStore(store, id)).toBe(4_800 - 4_096);

  // A full store takes only commits that may use its reserve.
  const full = storeOver(store, {
    commit: async (commit) =>
      commit.reserve ? store.commit(commit) : Promise.reject(new StoreError('OUT_OF_SPACE', 'full')),
  });
  await (await another(full, { isShort: async () => Promise.resolve(true) })).packer.survey();
  expect(await inStore(store, id)).toBe(4_800 - 4_608);
  await eventually('the totals have arrived', () => totals?.messages === 4_608 && totals.waiting === 0);
  const history = await historyOf(await another(), ben, id);
  expect(history.map(({ seq }) => seq)).toEqual(Array.from({ length: 4_800 }, (_, i) => i + 1));

  // These are written a moment after they have happened.
  await eventually('the logins are logged', async () => (await store.count(tables.signInLog.range())) > 0);
  const { revision } = await store.read([]);
  await chat.packer.survey();
  expect((await store.read([])).revision).toBe(revision);
});

it('leaves fewer messages in the store during a flood', async () => {
  const { chat, store, ann, ben, id, another } = await start({ keep: 2_000 });
  await sendMany(chat, [ann, ben], id, 1_399);
  await chat.packer.follow();
  expect(await inStore(store, id)).toBe(1_400);
  const flood = vi.spyOn(PackingThrottle.prototype, 'isFlood', 'get').mockReturnValue(true);
  await chat.packer.survey().finally(() => flood.mockRestore());
  expect(await inStore(store, id)).toBe(1_400 - 1_024);
  await sendMany(chat, [ann, ben], id, 2_800);
  await chat.packer.survey();
  expect(await inStore(store, id)).toBe(4_200 - 2_048);
  const history = await historyOf(await another(), ben, id);
  expect(history.map(({ seq }) => seq)).toEqual(Array.from({ length: 4_200 }, (_, i) => i + 1));
});

it('erases deleted text: from the pack at once, and its old file after backups have had their time', async () => {
  const { chat, store, contents, clock, ann, id } = await start();
  await sendMany(chat, [ann], id, 20);
  await chat.packer.survey();
  expect(await packedText(store, contents, id)).toContain('firstword');
  const away = new MemoryContents(new Map(contents.pieces));
  await chat.messages.delete(ann, { conversationId: id, seqs: [1], forEveryone: true });
  await chat.packer.survey();
  expect(await packedText(store, contents, id)).not.toContain('firstword');

  const reconciler = reconcilerOf(store, contents, clock);
  await reconciler.round();
  clock.now += 5 * hour;
  await Promise.all([reconciler.round(), chat.packer.survey()]);
  expect(await leftOver(store, contents)).toHaveLength(1);
  clock.now += hour;
  await chat.packer.survey();
  expect(await leftOver(store, contents)).toEqual([]);

  // A node that was away all the time finds out by itself.
  for (const [name, bytes] of contents.pieces) away.pieces.set(name, bytes);
  const late = reconcilerOf(store, away, clock);
  await late.round();
  clock.now += hour;
  await late.round();
  expect([...away.pieces.keys()]).toEqual([...contents.pieces.keys()]);
});

it('retention reaches packed messages, and the packs of a deleted group go with it', async () => {
  const { chat, store, contents, clock, ann, id } = await start();
  const group = await newGroup(chat, ann, ['ben']);
  for (const one of [id, group]) await sendMany(chat, [ann], one, 40);
  await chat.packer.survey();
  await chat.groups.delete(ann, group);
  await eventually(
    'the group is gone',
    async () => (await store.count(partitions.conversation.of(group))) === 1,
  );
  await startChat({ store, clock, ...packing(contents), retention: { maxMessages: 30, first: 0 } });
  await eventually(
    'old messages have expired',
    async () => (await historyOf(chat, ann, id))[10]?.deleted === true,
  );
  const reconciler = reconcilerOf(store, contents, clock);
  for (let i = 0; i < 2; i += 1) {
    await chat.packer.survey();
    await reconciler.round();
    clock.now += 6 * hour;
  }
  expect(await packedText(store, contents, id)).not.toContain('firstword');
  expect([contents.pieces.size, await leftOver(store, contents)]).toEqual([1, []]);
});

it('does not wait for its next round when many packed messages change', async () => {
  const { chat, store, ann, id } = await start();
  await sendMany(chat, [ann], id, 40);
  await chat.packer.follow();
  await chat.messages.delete(ann, { conversationId: id, seqs: [1, 2, 3, 4, 5, 6, 7, 8], forEveryone: true });
  await eventually('the store has let go of them', async () => {
    await chat.packer.follow();
    return (await inStore(store, id)) === 5;
  });
});

it('refuses a page whose pack is out of reach, and goes on with everything else', async () => {
  const { chat, store, contents, ann, ben, id, another } = await start();
  const group = await newGroup(chat, ann, ['ben']);
  for (const one of [id, group]) await sendMany(chat, [ann], one, 20);
  await chat.packer.survey();
  const [lost] = (await readPacks(store, id)).packs;
  for (const one of [id, group]) await sendMany(chat, [ann], one, 20);
  await contents.remove([...contents.pieces.keys()].filter((name) => name.startsWith(lost?.fileId ?? '')));
  const other = await another();
  await expect(historyOf(other, ben, id)).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  await expect(other.packer.survey()).rejects.toThrow(`conversation ${id} cannot be packed`);
  expect([await inStore(store, id), (await inStore(store, group)) < 8]).toEqual([25, true]);
});

it('cuts a pack of very long messages into pieces', async () => {
  const { chat, contents, ann, id, another } = await start({ keep: 1 });
  await sendMany(chat, [ann], id, 720, () => randomBytes(12_000).toString('base64'));
  const texts = async () => (await historyOf(await another(), ann, id)).map(({ text }) => text).join();
  const before = await texts();
  await chat.packer.survey();
  expect([contents.pieces.size, (await texts()) === before]).toEqual([2, true]);
});
