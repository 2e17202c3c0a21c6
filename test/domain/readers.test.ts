import { expect, it } from 'vitest';
import type { Caller, Event, ReadReceipts } from '../../src/chat/context/types.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { Subscriber, say, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

async function start() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat, join } = await startChat({ store });
  const read = async (caller: Caller, conversationId: string, seq: number) =>
    chat.conversations.markRead(caller, { conversationId, seq });
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  return { store, chat, join, read, ann, ben, cat };
}

/** The names of those who have read a message; `withheld` where nobody is told. */
async function readersOf(chat: Chat, caller: Caller, conversationId: string, seq: number) {
  const { members, count, withheld } = await chat.readers.list(caller, { conversationId, seq });
  expect(count).toBe(members.length);
  return withheld ? 'withheld' : members.map(({ username }) => username);
}

const positions = (events: readonly Event[]) =>
  events.flatMap(({ body }) => (body.type === 'readerMoved' ? [body.readSeq] : []));

it('tells one person how far the other has read, at once and when asked', async () => {
  const { chat, ann, ben, read } = await start();
  const early = new Subscriber(chat, ben, { readers: true });
  await early.caughtUp();
  const delivered = early.message('one');
  // Leaves the entries of a conversation that does not exist yet.
  const lost = { target: { username: 'ben' }, text: 'x', clientMessageId: 'x', knownSeq: 5 };
  await expect(chat.messages.send(ann, lost)).rejects.toMatchObject({ reason: 'KNOWN_SEQ_NOT_FOUND' });
  const { conversationId: id } = await say(chat, ann, 'ben', 'one');
  await delivered;
  for (const text of ['two', 'three']) await say(chat, ann, 'ben', text);
  const [page, old, own] = [
    new Subscriber(chat, ann, { readers: true }),
    new Subscriber(chat, ann),
    new Subscriber(chat, ben, { readers: true }),
  ];
  for (const one of [page, old, own]) await one.caughtUp();
  expect(await readersOf(chat, ann, id, 1)).toEqual([]);
  await read(ben, id, 2);
  await page.until(({ body }) => body.type === 'readerMoved');
  expect(page.events.at(-1)?.body).toEqual({
    type: 'readerMoved',
    conversationId: id,
    accountId: ben.accountId,
    readSeq: 2,
  });
  expect(await chat.readers.list(ann, { conversationId: id, seq: 3 })).toMatchObject({
    count: 0,
    readSeq: 2,
  });
  expect(await readersOf(chat, ann, id, 2)).toEqual(['ben']);
  // Muting writes the same row as reading, and is nobody else's business.
  await chat.conversations.setNotifications(ben, { conversationId: id, notifications: { level: 'none' } });
  await say(chat, ben, 'ann', 'last');
  for (const one of [page, old, own]) await one.message('last');
  expect([page, old, own].map(({ events }) => positions(events))).toEqual([[2], [], []]);
  await expect(chat.readers.list(ann, { conversationId: id, seq: 9 })).rejects.toMatchObject({
    reason: 'MESSAGE_NOT_FOUND',
  });
});

it('tells nothing of whoever hides it, nor to whoever hides it, nor where one blocks the other', async () => {
  const { chat, ann, ben, read } = await start();
  const { conversationId: id } = await say(chat, ann, 'ben', 'one');
  await say(chat, ben, 'ann', 'two');
  const page = new Subscriber(chat, ann, { readers: true });
  await page.caughtUp();
  await chat.live.setPrivacy(ben, { hideReading: true });
  await read(ben, id, 2);
  await read(ann, id, 2);
  expect(await readersOf(chat, ann, id, 1)).toEqual([]);
  expect(await readersOf(chat, ben, id, 2)).toBe('withheld');
  expect((await chat.readers.list(ben, { conversationId: id, seq: 2 })).readSeq).toBe(0);
  await chat.live.setPrivacy(ben, { hideReading: false });
  expect(await readersOf(chat, ann, id, 1)).toEqual(['ben']);
  expect(await readersOf(chat, ben, id, 2)).toEqual(['ann']);
  await chat.blocks.block(ben, 'ann');
  expect([await readersOf(chat, ann, id, 1), await readersOf(chat, ben, id, 2)]).toEqual([[], []]);
  await write(chat, ann, id, 'last');
  await page.message('last');
  expect(positions(page.events)).toEqual([]);
});

it('tells in groups what their owners have decided, of messages since then', async () => {
  const { chat, store, join, ann, ben, cat, read } = await start();
  const usernames = ['ben', 'cat'];
  const { id } = await chat.groups.create(ann, groupOf({ usernames, history: 'all' }));
  const set = async (readReceipts: ReadReceipts, caller = ann) =>
    chat.groups.update(caller, { conversationId: id, readReceipts });
  const everybodyReads = async (seq: number) => {
    for (const one of [ann, ben, cat]) await read(one, id, seq);
  };
  const { seq: before } = await write(chat, ann, id, 'before');
  await everybodyReads(before);
  expect(await readersOf(chat, ann, id, before)).toBe('withheld');
  await expect(set('optional', ben)).rejects.toMatchObject({ reason: 'OWNERS_ONLY' });
  expect((await set('optional')).group?.readReceipts).toBe('optional');
  const { seq: optional } = await write(chat, ann, id, 'optional');
  await chat.live.setPrivacy(cat, { hideReading: true });
  await everybodyReads(optional);
  expect(await readersOf(chat, ann, id, optional)).toEqual(['ben']);
  expect(await readersOf(chat, cat, id, optional)).toBe('withheld');
  await chat.blocks.block(ben, 'ann');
  expect(await readersOf(chat, ann, id, optional)).toEqual([]);

  expect((await set('required')).group?.readReceipts).toBe('required');
  const { seq: required } = await write(chat, ann, id, 'required');
  expect(await readersOf(chat, ann, id, required)).toEqual([]);
  await everybodyReads(required);
  expect(await readersOf(chat, ann, id, required)).toEqual(['ben', 'cat']);
  expect(await readersOf(chat, cat, id, required)).toEqual(['ben']);
  // What was read under another rule stays under it.
  expect(await readersOf(chat, cat, id, optional)).toBe('withheld');
  expect(await readersOf(chat, ann, id, before)).toBe('withheld');

  // Whoever comes later may read it, and has not.
  const dan = await join('dan');
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['dan'], allHistory: true });
  const { seq: last } = await write(chat, ann, id, 'last');
  await read(dan, id, last);
  expect(await readersOf(chat, ann, id, required)).toEqual(['ben', 'cat']);
  expect(await readersOf(chat, dan, id, last)).toEqual([]);
  expect(await readersOf(chat, ben, id, last)).toEqual(['dan']);
  await chat.groups.removeMember(ann, { conversationId: id, username: 'ben', ban: false });
  await expect(readersOf(chat, ben, id, last)).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
  expect(await readersOf(chat, ann, id, required)).toEqual(['cat']);

  const copy = await openStore();
  await importText(copy, await exportText(store));
  const again = (await startChat({ store: copy })).chat;
  expect(await readersOf(again, ann, id, required)).toEqual(['cat']);
  expect(await readersOf(again, ann, id, before)).toBe('withheld');
  expect((await set('off')).group?.readReceipts).toBeUndefined();
  expect(await readersOf(chat, ann, id, required)).toBe('withheld');
});

it('says whether a group requires it before one joins', async () => {
  const { chat, ann, ben } = await start();
  const { id } = await chat.groups.create(ann, groupOf({ handle: 'ops', join: 'open' }));
  await chat.groups.update(ann, { conversationId: id, readReceipts: 'required' });
  const invitation = { expireTime: undefined, maxUses: 0, allHistory: false };
  const { code } = await chat.groups.createInvitation(ann, { conversationId: id, ...invitation });
  expect((await chat.groups.getInvitation(ben, code)).group.readReceipts).toBe('required');
  const { items } = await chat.groups.list(ben, { pattern: '*', pageSize: 0, pageToken: '' });
  expect(items).toMatchObject([{ handle: 'ops', readReceipts: 'required' }]);
});

it('a reading in a large group is one write and no event, and of its readers 50 are named', async () => {
  const { chat, store, join, ann, read } = await start();
  const { id } = await chat.groups.create(ann, groupOf());
  const names = Array.from({ length: 55 }, (_, i) => `p${String(i).padStart(2, '0')}`);
  const people = await Promise.all(names.map(join));
  await chat.groups.addMembers(ann, { conversationId: id, usernames: names, allHistory: false });
  await chat.groups.update(ann, { conversationId: id, readReceipts: 'optional' });
  const { seq } = await write(chat, ann, id, 'news');
  const page = new Subscriber(chat, ann, { kinds: ['direct', 'group'], readers: true });
  await page.caughtUp();
  const { revision } = await store.read([]);
  for (const one of people) await read(one, id, seq);
  expect((await store.read([])).revision - revision).toBe(people.length);
  const { members, count } = await chat.readers.list(ann, { conversationId: id, seq });
  expect([members.map(({ username }) => username), count]).toEqual([names.slice(0, 50), 55]);
  await write(chat, ann, id, 'last');
  await page.message('last');
  expect(positions(page.events)).toEqual([]);
});

it('still names those who have left a group and returned, for what they had read before', async () => {
  const { chat, store, ann, ben, read } = await start();
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  await chat.groups.update(ann, { conversationId: id, readReceipts: 'required' });
  const seqs: number[] = [];
  for (const text of ['read', 'not read']) seqs.push((await write(chat, ann, id, text)).seq);
  const [seen = 0, missed = 0] = seqs;
  await read(ben, id, seen);
  expect(await readersOf(chat, ann, id, seen)).toEqual(['ben']);
  await chat.groups.leave(ben, id);
  const { seq: away } = await write(chat, ann, id, 'while ben is away');
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['ben'], allHistory: true });
  const { seq: last } = await write(chat, ann, id, 'last');
  await read(ben, id, last);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  for (const one of [chat, (await startChat({ store: copy })).chat]) {
    const readers = [seen, missed, away, last].map(async (seq) => readersOf(one, ann, id, seq));
    expect(await Promise.all(readers)).toEqual([['ben'], [], [], ['ben']]);
  }
});
