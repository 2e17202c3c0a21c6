import { expect, it, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { readRange } from '../../src/chat/store-access/read-all.js';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { pushThread } from '../../src/features/messaging/notifications/push/push-thread.js';
import { bodyOf, exportText, importText } from '../testkit/data/transfer.js';
import { reasonOf } from '../testkit/domain/admin.js';
import { MemoryContents, packing, sendMany } from '../testkit/domain/packs.js';
import { sideRowsInStore } from '../testkit/domain/side-rows.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** Ann has asked Ben something, and both have read it. */
async function world(options: Parameters<typeof startChat>[0] = {}) {
  const test = await startChat(options);
  const [asAnn, asBen] = [await test.join('ann'), await test.join('ben')];
  const { conversationId: id, seq: root } = await say(test.chat, asAnn, 'ben', 'Which pump?');
  const [ann, ben] = [new ThreadCalls(test.chat, asAnn, id), new ThreadCalls(test.chat, asBen, id)];
  await ben.readConversation(root);
  return { ...test, id, root, ann, ben };
}

const textsOf = (all: readonly { readonly text: string }[]) => all.map(({ text }) => text);
const firstPage = { pageSize: 50, pageToken: '' };

it('a reply stays unread until its thread is read, and an older client reads it with the conversation', async () => {
  const { ann, ben, root } = await world();
  const { seq } = await ben.answer(root, 'The left one');
  expect(textsOf((await ann.messages()).messages)).toEqual(['Which pump?']);
  expect(await ann.conversation()).toMatchObject({
    unreadCount: 1,
    threadCounts: { unreadCount: 0, news: { threadCount: 1 } },
  });
  await ann.readConversation(seq);
  expect(textsOf(await ann.unread())).toEqual(['The left one']);
  expect((await ann.read(root, seq)).news.threadCount).toBe(0);

  const later = await ben.answer(root, 'Or both');
  const asReleased = { conversationId: ann.id, seq: later.seq, threads: true };
  await ann.chat.conversations.markRead(ann.caller, asReleased);
  expect([await ann.unread(), (await ann.news())?.threadCount]).toEqual([[], 0]);
});

it('marking all as read includes these threads', async () => {
  const { chat, ann, ben, root } = await world();
  await ann.readConversation((await ben.answer(root, 'The left one')).seq);
  expect(await chat.conversations.markAllRead(ann.caller)).toBe(1);
  expect((await ann.news())?.threadCount).toBe(0);
});

it('both people always follow, and nobody else sees anything', async () => {
  const { chat, join, id, ann, ben, root } = await world();
  const { seq } = await ben.answer(root, 'The left one');
  expect((await ann.follow(root)).thread).toMatchObject({ following: true, lastSenders: ['ben'] });
  const title = chat.threads.setTitle(ann.caller, { conversationId: id, threadSeq: root, title: 'Pumps' });
  const groupsOnly = [ann.follow(root, true), ben.move(seq, 0), title];
  expect(await Promise.all(groupsOnly.map(reasonOf))).toEqual(groupsOnly.map(() => 'NOT_A_GROUP'));
  const cleo = new ThreadCalls(chat, await join('cleo'), id);
  const calls = [
    cleo.answers(root),
    cleo.answer(root, 'a'),
    cleo.thread(root),
    cleo.read(root, seq),
    cleo.follow(root),
  ];
  expect(await Promise.all(calls.map(reasonOf))).toEqual(calls.map(() => 'CONVERSATION_NOT_FOUND'));
  expect(await cleo.list()).toEqual([]);
});

it('notes to oneself have threads, in which nothing is unread', async () => {
  const { chat, ann } = await world();
  const { conversationId, seq } = await say(chat, ann.caller, 'ann', 'To do');
  const notes = new ThreadCalls(chat, ann.caller, conversationId);
  await notes.answer(seq, 'Buy a belt');
  expect((await notes.messages()).threads).toMatchObject([{ seq, answerCount: 1, unreadCount: 0 }]);
});

it('a block hides replies for good, and the blocked person cannot tell', async () => {
  const { chat, ann, ben, root } = await world();
  await chat.blocks.block(ann.caller, 'ben');
  const { seq } = await ben.answer(root, 'unwanted');
  expect(await ben.thread(root)).toMatchObject({ answerCount: 1 });
  expect(await reasonOf(ann.answer(root, 'a'))).toBe('PERSON_BLOCKED');
  await chat.blocks.unblock(ann.caller, 'ben');
  expect(await reasonOf(ann.answer(seq, 'a'))).toBe('THREAD_NOT_FOUND');
  await ben.answer(root, 'sorry');
  const [listed] = await ann.list({ latestReplies: true });
  expect(listed?.thread).toMatchObject({ answerCount: 1, unreadCount: 1 });
  const activity = await chat.activity.list(ann.caller, { ...firstPage, directThreads: true });
  const lists = [
    await ann.answers(root),
    await ann.unread(),
    listed?.latestReplies ?? [],
    activity.items.map(({ message }) => message),
  ];
  expect(lists.map(textsOf)).toEqual(lists.map(() => ['sorry']));
});

it('a reply has a read receipt once its thread is read', async () => {
  const { chat, id, ann, ben, root } = await world();
  const { seq } = await ben.answer(root, 'The left one');
  const readers = async () => (await chat.readers.list(ben.caller, { conversationId: id, seq })).count;
  await ann.readConversation(seq);
  expect(await readers()).toBe(0);
  await ann.read(root, seq);
  expect(await readers()).toBe(1);
  await chat.live.setPrivacy(ann.caller, { hideReading: true });
  expect(await readers()).toBe(0);
});

it('Activity lists the replies for clients that ask for them', async () => {
  const { chat, ann, ben, root } = await world();
  const items = async (directThreads = true) =>
    (await chat.activity.list(ann.caller, { ...firstPage, directThreads })).items.map(
      ({ kind, message, unread }) => [kind, message.text, unread],
    );
  const { seq } = await ben.answer(root, 'The left one');
  expect([await items(), await items(false)]).toEqual([[['thread', 'The left one', true]], []]);
  await ann.read(root, seq);
  await ben.send('Lunch, @ann?');
  await ann.answer(root, 'Thanks');
  await ben.answer(root, 'Or both');
  expect(await items()).toEqual([
    ['thread', 'Or both', true],
    ['thread', 'The left one', false],
  ]);
});

it('an urgent reply stays in its thread, and can be acknowledged', async () => {
  const { chat, id, ann, ben, root } = await world();
  const { seq } = await ben.answer(root, 'It is on fire', { content: { type: 'urgent', mode: 'any' } });
  await chat.urgent.acknowledge(ann.caller, { conversationId: id, seq });
  expect(await ann.answers(root)).toMatchObject([{ seq, content: { state: 'acknowledged' } }]);
});

it('a thread can be read after one account is deleted, and is erased with the second', async () => {
  const { chat, store, id, ann, ben, root } = await world();
  const { seq } = await ben.answer(root, 'The left one');
  await ben.read(root, seq);
  await chat.accounts.delete(ben.caller, { password });
  await eventually('it is closed', async () => (await ann.conversation()).closed);
  expect(await ann.thread(root)).toMatchObject({ answerCount: 1, unreadCount: 1, lastSenders: [] });
  expect(await reasonOf(ann.answer(root, 'a'))).toBe('CONVERSATION_CLOSED');
  expect((await ann.read(root, seq)).news.threadCount).toBe(0);
  await chat.accounts.delete(ann.caller, { password });
  const left = async () => [
    ...(await readRange(store, partitions.conversation.of(id))),
    ...(await readRows(store, tables.position.range(ann.caller.accountId))),
    ...(await readRows(store, tables.position.range(ben.caller.accountId))),
  ];
  await eventually('only the head and the members are left', async () => (await left()).length === 2);
});

it('packed threads are read, continued and deleted from like others', async () => {
  const { chat, store, id, ann, ben, root } = await world(packing(new MemoryContents(), { keep: 128 }));
  const { seq } = await ben.answer(root, 'old');
  await ben.answer(root, 'older');
  await sendMany(chat, [ann.caller], id, 400);
  await chat.packer.survey();
  expect(await sideRowsInStore(store, id)).toBe(0);
  expect(await ann.thread(root)).toMatchObject({ answerCount: 2, unreadCount: 2 });
  await ben.delete([seq]);
  await ben.answer(root, 'new');
  expect(textsOf(await ann.answers(root, 0))).toEqual(['older', 'new']);
  expect((await ann.list({ unread: true })).map(({ thread }) => thread.unreadCount)).toEqual([2]);
});

it('a page of the conversation skips a long thread', async () => {
  const { store, ann, ben, root } = await world();
  await Promise.all(Array.from({ length: 450 }, async () => ben.answer(root, 'more')));
  await ben.send('Lunch?');
  const paged = new ThreadCalls(ann.chat, ann.caller, ann.id, 1);
  expect(textsOf((await paged.messages()).messages)).toEqual(['Lunch?', 'Which pump?']);
  expect(textsOf((await paged.messages(0)).messages)).toEqual(['Which pump?', 'Lunch?']);
  expect((await ann.conversation()).threadCounts?.unreadCount).toBe(1);
  const [exported, copy] = [await exportText(store), new MemoryStore()];
  await raiseSchema(copy);
  await importText(copy, exported);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(exported));
});

it("a push names the thread in a field that 0.4.0 does not take for a channel's", async () => {
  const { ben, root } = await world();
  const messages = [await ben.answer(root, 'a'), await ben.send('b')];
  expect(messages.map(pushThread)).toEqual([{ directThread: root }, {}]);
});

it('replies in many threads can be deleted, also by requests that arrive together', async () => {
  const { id, ann, ben } = await world();
  const roots = await Promise.all(Array.from({ length: 250 }, async () => ann.send('a')));
  const seqs = await Promise.all(roots.map(async ({ seq }) => (await ben.answer(seq, 'b')).seq));
  await ben.delete(seqs.slice(0, 100));
  await Promise.all([ben.delete(seqs.slice(100, 175)), ben.delete(seqs.slice(175))]);
  expect(await ann.list({ conversationId: id })).toEqual([]);
});

it.each(['its sender', 'the reader'])('counts right if %s deletes a reply during the count', async (who) => {
  const { store, ann, ben, root } = await world();
  const { seq } = await ben.answer(root, 'The left one');
  await ben.send('Anything else?');
  const original = store.read.bind(store);
  const spy = vi.spyOn(store, 'read').mockImplementation(async (requests, options) => {
    if (requests.some((one) => 'start' in one && tables.hidden.has(one.start))) {
      spy.mockRestore();
      await (who === 'its sender' ? ben.delete([seq]) : ann.delete([seq], false));
    }
    return original(requests, options);
  });
  expect(await ann.conversation()).toMatchObject({ unreadCount: 2, threadCounts: { unreadCount: 1 } });
  expect(await ann.conversation()).toMatchObject({ unreadCount: 1, threadCounts: { unreadCount: 1 } });
});
