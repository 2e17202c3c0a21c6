import { describe, expect, it, vi } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { Subscriber, login, say, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const kinds = ['direct', 'group'] as const;

/** Ann has read all of a conversation that ends with three messages by ben. */
async function start(kind: 'direct' | 'group') {
  const store = new MemoryStore();
  await raiseSchema(store);
  const node = await startChat({ store });
  const { chat } = node;
  const [ann, ben] = [await node.join('ann'), await node.join('ben')];
  const conversationId =
    kind === 'group'
      ? (await chat.groups.create(ben, groupOf({ usernames: ['ann'] }))).id
      : (await say(chat, ben, 'ann', 'hello')).conversationId;
  const { seq: first } = await write(chat, ben, conversationId, 'one');
  await write(chat, ben, conversationId, 'two');
  const { seq: last } = await write(chat, ben, conversationId, 'three');
  const read = async (seq: number, markVersion?: number) =>
    chat.conversations.markRead(ann, { conversationId, seq, markVersion, threads: true });
  const mark = async (seq: number) => chat.conversations.markUnreadFrom(ann, conversationId, seq);
  const get = async () => chat.conversations.get(ann, { conversationId });
  await read(last);
  return { store, chat, ann, ben, conversationId, first, last, read, mark, get };
}

describe.each(kinds)('a mark from a message: %s', (kind) => {
  it('counts from there for all devices, and leaves the cursor', async () => {
    const { chat, ann, conversationId, first, last, mark } = await start(kind);
    await chat.messages.delete(ann, { conversationId, seqs: [first + 1], forEveryone: false });
    const device = new Subscriber(chat, ann, { kinds });
    await device.next();
    await mark(first);
    const told = await device.until(({ body }) => body.type === 'conversation');
    expect(told.body).toMatchObject({
      conversation: { unreadCount: 2, unreadFromSeq: first, readSeq: last },
    });
    const { items } = await chat.messages.listUnread(ann, { kinds, pageSize: 0, pageToken: '' });
    expect(items.map(({ text }) => text)).toEqual(['one', 'three']);
  });

  it('leaves earlier unread messages unread', async () => {
    const { first, last, mark, get } = await start(kind);
    await mark(first);
    await mark(last);
    expect(await get()).toMatchObject({ unreadCount: 3, unreadFromSeq: first });
  });

  it('is exported and imported', async () => {
    const { store, conversationId, first, mark } = await start(kind);
    await mark(first);
    const empty = await openStore();
    await importText(empty, await exportText(store));
    const { chat } = await startChat({ store: empty });
    const moved = await chat.conversations.get(await login(chat, 'ann'), { conversationId });
    expect(moved).toMatchObject({ unreadCount: 3, unreadFromSeq: first });
  });

  it('outlasts an older request, and follows newer ones, also of clients without versions', async () => {
    const { first, last, read, mark, get } = await start(kind);
    await mark(first);
    await read(last, 0);
    expect(await get()).toMatchObject({ unreadCount: 3, markedUnread: true, markVersion: 1 });
    await read(first, 1);
    expect(await get()).toMatchObject({ unreadCount: 2 });
    await read(last);
    expect(await get()).toMatchObject({ unreadCount: 0 });
    expect(await get()).not.toHaveProperty('markedUnread');
    await expect(mark(last + 1)).rejects.toMatchObject({ reason: 'MESSAGE_NOT_FOUND' });
  });
});

it('marks all as read, with threads, but not what arrives meanwhile', async () => {
  const { chat, ann, ben, conversationId, first, read, get } = await start('group');
  const reply = { text: '@ann look', clientMessageId: 'reply', knownSeq: undefined, threadSeq: first };
  await read((await chat.messages.send(ben, { ...reply, target: { conversationId } })).seq);
  const list = chat.conversations.list.bind(chat.conversations);
  vi.spyOn(chat.conversations, 'list').mockImplementationOnce(async (caller, request) => {
    const page = await list(caller, request);
    await write(chat, ben, conversationId, 'later');
    return page;
  });
  expect(await chat.conversations.markAllRead(ann)).toBe(1);
  expect(await get()).toMatchObject({
    unreadCount: 1,
    group: { threadCounts: { news: { threadCount: 0 } } },
  });
});
