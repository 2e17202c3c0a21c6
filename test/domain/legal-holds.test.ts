import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Caller } from '../../src/chat/context/types.js';
import { tables } from '../../src/chat/tables/tables.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Commit } from '../../src/storage/kv/store.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { groupOf, textsOf, write } from '../testkit/domain/group-requests.js';
import { sentBy } from '../testkit/domain/sent-by.js';
import { password, say, startChat, type TestChat } from '../testkit/domain/test-chat.js';
import { storeOver } from '../testkit/store/store-over.js';

it('keep what people delete, out of sight, for as long as there is one', async () => {
  const { first, nodes, store } = await startService(2);
  const other = nodes[1] ?? first;
  const { chat } = first;
  const [ann, ben] = [await joinAs(first, 'ann', 'administrator'), await first.join('ben')];
  const cat = await first.join('cat');
  const { id } = await chat.groups.create(cat, groupOf({ handle: 'ops', usernames: ['ben', 'ann'] }));
  expect(await reasonOf(chat.holds.begin(actorOf(ben), { username: 'cat' }))).toBe('ADMINISTRATORS_ONLY');
  expect(await chat.holds.end(actorOf(ann), { username: 'ben' })).toBe(false);
  expect(await chat.holds.begin(actorOf(ann), { username: 'ben' })).toBe(true);
  expect(await chat.holds.begin(actorOf(ann), { username: 'ben' })).toBe(false);
  expect(await chat.holds.list(actorOf(ann))).toMatchObject([{ kind: 'account', name: 'ben' }]);

  // On the other node, edited before, together with a message of somebody else, and many long ones at once.
  const words = await say(other.chat, ben, 'cat', 'first words');
  const { conversationId, seq } = words;
  await other.chat.changes.edit(ben, { conversationId, seq, text: 'better words', clientEditId: 'e' });
  await remove(other, ben, conversationId, [seq]);
  const seqs: number[] = [];
  for (let i = 0; i < 70; i += 1) seqs.push((await write(chat, ben, id, `${i} ${'x'.repeat(15_000)}`)).seq);
  const free = await write(chat, cat, id, 'of cat');
  await remove(other, cat, id, [...seqs, free.seq]);
  expect((await textsOf(chat, cat, id)).filter((text) => text !== '')).toEqual(['cat created']);
  expect(await reasonOf(chat.changes.listVersions(ben, { conversationId, seq }))).toBe('MESSAGE_DELETED');
  const kept = await sentBy(first.chat, 'ben');
  expect(kept.filter(({ deleted }) => deleted)).toHaveLength(71);
  expect(kept[0]).toMatchObject({ text: 'better words', deleted: true, earlier: [{ text: 'first words' }] });
  expect(await sentBy(first.chat, 'cat')).toEqual([]);

  expect(await reasonOf(chat.accounts.delete(ben, { password }))).toBe('ACCOUNT_HELD');
  const deletion = chat.administration.delete(operator, { username: 'ben', freeName: true });
  expect(await reasonOf(deletion)).toBe('HOLD_NOT_ENDED');

  // The group is held, too: the end of one hold leaves what the other one keeps.
  await chat.holds.begin(operator, { handle: 'ops' });
  expect(await chat.holds.end(operator, { username: 'ben' })).toBe(true);
  expect(await sentBy(first.chat, 'ben')).toHaveLength(70);
  await chat.groups.delete(cat, id);
  expect(await reasonOf(chat.conversations.get(cat, { conversationId: id }))).toBe('CONVERSATION_NOT_FOUND');
  expect(await sentBy(first.chat, 'ben')).toHaveLength(70);
  expect(await reasonOf(chat.accounts.delete(cat, { password }))).toBe('ACCOUNT_HELD');
  await chat.holds.end(operator, { conversationId: id });
  expect(await sentBy(first.chat, 'ben')).toEqual([]);
  for (const range of [
    tables.kept.range(conversationId),
    tables.version.range(conversationId),
    tables.message.range(id),
  ])
    expect(await store.count(range)).toBe(0);
  await chat.accounts.delete(cat, { password });

  const log = await chat.auditLog.list(operator, {
    username: '',
    actsOnly: true,
    pageSize: 50,
    pageToken: '',
  });
  expect(log.items.filter(({ action }) => action.startsWith('hold.')).map((one) => one.action)).toEqual([
    ...['hold.end', 'hold.end', 'hold.begin', 'hold.begin'],
  ]);
});

it('keep the text of an edit that comes between', async () => {
  const { first, store } = await startService();
  const ben = await first.join('ben');
  await first.join('cat');
  const { conversationId, seq } = await say(first.chat, ben, 'cat', 'before');
  await first.chat.holds.begin(operator, { username: 'ben' });
  let edits = 0;
  const slow = await startChat({
    store: storeOver(store, {
      commit: async (commit) => {
        const result = await store.commit(commit);
        const isKept = commit.writes.some((one) => one.type === 'put' && decodeKey(one.key)[2] === 'y');
        if (isKept && (edits += 1) === 1)
          await first.chat.changes.edit(ben, { conversationId, seq, text: 'after', clientEditId: 'e' });
        return result;
      },
    }),
  });
  await remove(slow, ben, conversationId, [seq]);
  expect(edits).toBe(2);
  expect(await sentBy(first.chat, 'ben')).toMatchObject([{ text: 'after', earlier: [{ text: 'before' }] }]);

  // A node that fails while it erases what was kept leaves the rest to the next look of another one.
  const failing = await startChat({
    store: storeOver(store, {
      commit: async (commit) => {
        if (commit.writes.some((one) => one.type === 'deleteRange'))
          throw new StoreError('UNAVAILABLE', 'away');
        return store.commit(commit);
      },
    }),
  });
  expect(await reasonOf(failing.chat.holds.end(operator, { username: 'ben' }))).not.toBe('none');
  expect(await first.chat.holds.list(operator)).toEqual([]);
  expect(await store.count(tables.kept.range(conversationId))).toBe(1);
  await startChat({ store, retention: { first: 1, interval: 5 } });
  await eventually(
    'it is erased',
    async () => (await store.count(tables.version.range(conversationId))) === 0,
  );
  expect(await store.count(tables.kept.range(conversationId))).toBe(0);
});

it('cost a deletion no read of its own', async () => {
  const { first, store } = await startService();
  const ben = await first.join('ben');
  await first.join('cat');
  const { conversationId, seq } = await say(first.chat, ben, 'cat', 'words');
  const reads: number[] = [];
  const counting = storeOver(store, {
    read: async (requests, options) => {
      const isForHolds = requests.some((one) => 'key' in one && decodeKey(one.key)[2] === 'l');
      if (isForHolds) reads.push(requests.length);
      return store.read(requests, options);
    },
  });
  await remove(await startChat({ store: counting }), ben, conversationId, [seq]);
  expect(reads).toEqual([3]);
});

it('administrators set how long a group keeps its messages, and its owners only where they have not', async () => {
  const { first } = await startService();
  const { chat } = first;
  const ann = await first.join('ann');
  const { id } = await chat.groups.create(ann, groupOf({ handle: 'ops' }));
  await chat.holds.setRetention(operator, { handle: 'ops' }, 30);
  const group = async () => (await chat.conversations.get(ann, { conversationId: id })).group;
  expect(await group()).toMatchObject({ retentionDays: 30, retentionFixed: true });
  const choose = async (retentionDays: number) =>
    reasonOf(chat.groups.update(ann, { conversationId: id, retentionDays, topic: `${retentionDays}` }));
  for (const days of [0, 7, 365]) expect(await choose(days)).toBe('RETENTION_FIXED');
  expect(await group()).toMatchObject({ retentionDays: 30, topic: '' });
  // Forms send what is there, too.
  expect(await choose(30)).toBe('none');
  const denied = chat.holds.setRetention(actorOf(ann), { handle: 'ops' }, 0);
  expect(await reasonOf(denied)).toBe('ADMINISTRATORS_ONLY');
  expect(await textsOf(chat, ann, id)).toEqual(['ann created', ' settings', 'ann topic']);

  await chat.holds.setRetention(operator, { handle: 'ops' }, 0);
  expect(await group()).not.toHaveProperty('retentionDays');
  expect(await choose(7)).toBe('none');
  expect(await group()).not.toHaveProperty('retentionFixed');
  // What an owner has chosen can be made to stay.
  await chat.holds.setRetention(operator, { handle: 'ops' }, 7);
  expect(await choose(0)).toBe('RETENTION_FIXED');
});

async function remove({ chat }: TestChat, by: Caller, conversationId: string, seqs: readonly number[]) {
  await chat.messages.delete(by, { conversationId, seqs, forEveryone: true });
}

describe('keep nothing if they end in the middle of a deletion', () => {
  async function start() {
    const { first, store } = await startService();
    const ben = await first.join('ben');
    await first.join('cat');
    const { conversationId, seq } = await say(first.chat, ben, 'cat', 'before');
    await first.chat.changes.edit(ben, { conversationId, seq, text: 'after', clientEditId: 'e' });
    await first.chat.holds.begin(operator, { username: 'ben' });
    const texts = async () =>
      (await store.count(tables.version.range(conversationId))) +
      (await store.count(tables.kept.range(conversationId)));
    const end = async (node = first) => node.chat.holds.end(operator, { username: 'ben' });
    const removeOn = async (node: TestChat) => remove(node, ben, conversationId, [seq]);
    return { first, store, texts, end, removeOn };
  }

  const writes = (commit: Commit, type: string, table: { has(key: Uint8Array): boolean }): boolean =>
    commit.writes.some((one) => one.type === type && 'key' in one && table.has(one.key));

  it.each([
    ['the deletion', tables.message],
    ['the copy', tables.kept],
  ])('even if the node dies right after %s', async (_, table) => {
    const { first, store, texts, end, removeOn } = await start();
    let isDead = false;
    const requireAlive = (): void => {
      if (isDead) throw new StoreError('UNAVAILABLE', 'the node has died');
    };
    const dying = await startChat({
      store: storeOver(store, {
        read: async (...args) => {
          requireAlive();
          return store.read(...args);
        },
        commit: async (commit) => {
          requireAlive();
          if (!writes(commit, 'put', table)) return store.commit(commit);
          await end();
          const result = await store.commit(commit);
          isDead = result.ok;
          return result;
        },
      }),
    });
    await removeOn(dying).catch(() => undefined);
    expect(isDead).toBe(true);
    await removeOn(first);
    expect(await texts()).toBe(0);
  });

  it('even if the deletion overtakes the end', async () => {
    const { store, texts, end, removeOn } = await start();
    let ending: Promise<boolean> | undefined;
    let isErasing = false;
    let isDeleted = false;
    const slow = await startChat({
      store: storeOver(store, {
        commit: async (commit) => {
          if (writes(commit, 'delete', tables.kept)) {
            isErasing = true;
            await eventually('the message is deleted', () => isDeleted);
          }
          return store.commit(commit);
        },
      }),
    });
    const deleting = await startChat({
      store: storeOver(store, {
        commit: async (commit) => {
          if (writes(commit, 'put', tables.message)) {
            ending ??= end(slow);
            await eventually('the end has read the message', () => isErasing);
          }
          return store.commit(commit);
        },
      }),
    });
    await removeOn(deleting);
    isDeleted = true;
    await ending;
    expect(await texts()).toBe(0);
  });
});
