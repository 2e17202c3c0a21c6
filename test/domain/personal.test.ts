import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { maxSaved } from '../../src/features/messaging/saved-messages/saved-store.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { draftEvent } from '../../src/features/messaging/drafts/encode-draft.js';
import { savedTables } from '../../src/features/messaging/saved-messages/tables.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { Subscriber, allPages, password, say, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const kinds = ['direct', 'group'] as const;

/** A direct conversation and a group, of ann and ben, on two nodes. */
async function startTwo() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const first = await startChat({ store });
  const second = await startChat({ store, clock: first.clock });
  const [ann, ben] = [await first.join('ann'), await first.join('ben')];
  const direct = await say(first.chat, ben, 'ann', 'hello');
  const { id: group } = await first.chat.groups.create(ben, groupOf({ usernames: ['ann'] }));
  const written = await write(first.chat, ben, group, 'hello all');
  return { store, first, second, ann, ben, direct, group, written };
}

async function marked(chat: Chat, caller: Caller): Promise<readonly string[]> {
  const { items } = await chat.conversations.list(caller, { pageSize: 0, pageToken: '', kinds });
  return items.filter(({ markedUnread }) => markedUnread).map(({ title }) => title);
}

it('pins and archives conversations for all devices of one person', async () => {
  const { first, second, ann, ben, direct, group } = await startTwo();
  const { chat } = first;
  const { conversationId: id } = direct;
  const device = new Subscriber(second.chat, ann, { kinds, personal: true });
  const { resumeToken } = await device.next();
  const told = async () => (await device.until(({ body }) => body.type === 'conversation')).body;
  await chat.conversations.setSection(ann, id, 'pinned');
  expect(await told()).toMatchObject({ conversation: { id, section: 'pinned' } });
  await chat.conversations.setSection(ann, group, 'archive');
  expect(await told()).toMatchObject({ conversation: { id: group, section: 'archive' } });
  await write(chat, ben, group, 'news');

  const sections = async (caller: Caller, pinnedFirst: boolean) => {
    const list = async (pageToken: string) =>
      second.chat.conversations.list(caller, { pageSize: 1, pageToken, kinds, pinnedFirst });
    const one = await list('');
    return [...one.items, ...(await list(one.nextPageToken)).items].map(({ section }) => section);
  };
  first.clock.now += 1_000;
  await write(chat, ben, group, 'later news');
  expect(await sections(ann, true)).toEqual(['pinned', 'archive']);
  expect(await sections(ann, false)).toEqual(['archive', 'pinned']);
  const firstPage = async (pinnedFirst: boolean) =>
    chat.conversations.list(ann, { pageSize: 1, pageToken: '', kinds, pinnedFirst });
  expect([(await firstPage(true)).moreArchived, (await firstPage(false)).moreArchived]).toEqual([
    true,
    undefined,
  ]);
  expect(await sections(ben, true)).toEqual([undefined, undefined]);

  // A repetition keeps the place among the pinned ones, and each change is later than the last, in the same instant too.
  const timeAfter = async (section: 'main' | 'pinned') => {
    const { sectionTime: before = 0 } = await chat.conversations.get(ann, { conversationId: id });
    await chat.conversations.setSection(ann, id, section);
    return Math.sign(((await chat.conversations.get(ann, { conversationId: id })).sectionTime ?? 0) - before);
  };
  expect([await timeAfter('pinned'), await timeAfter('main'), await timeAfter('pinned')]).toEqual([0, 1, 1]);
  await chat.conversations.setSection(ann, id, 'main');
  const away = new Subscriber(chat, ann, { kinds, personal: true, resumeToken });
  await away.caughtUp();
  const missed = away.events.flatMap(({ body }) => (body.type === 'conversation' ? [body.conversation] : []));
  expect(missed.findLast((one) => one.id === id)?.section).toBe('main');

  await chat.groups.leave(ann, group);
  await expect(chat.conversations.setSection(ann, group, 'pinned')).rejects.toMatchObject({
    reason: 'CONVERSATION_NOT_FOUND',
  });
  await chat.groups.addMembers(ben, { conversationId: group, usernames: ['ann'], allHistory: false });
  expect((await chat.conversations.get(ann, { conversationId: group })).section).toBe('main');
});

it('marks conversations as unread until they are read or answered, and moves no cursor', async () => {
  const { first, second, ann, ben, direct, group, written } = await startTwo();
  const { chat } = first;
  const { conversationId: id, seq } = direct;
  await chat.conversations.markRead(ann, { conversationId: id, seq });
  await chat.conversations.markRead(ann, { conversationId: group, seq: written.seq });
  const device = new Subscriber(second.chat, ann, { kinds, personal: true });
  const older = new Subscriber(second.chat, ann, { kinds });
  const { resumeToken } = await device.next();
  await older.next();
  for (const conversationId of [id, group]) {
    await chat.conversations.markUnread(ann, conversationId);
    const told = await device.until(({ body }) => body.type === 'conversation');
    expect(told.body).toMatchObject({
      conversation: { id: conversationId, markedUnread: true, unreadCount: 0 },
    });
  }
  expect((await marked(second.chat, ann)).toSorted()).toEqual(['Ops', 'ben']);
  expect(await marked(chat, ben)).toEqual([]);
  const listed = await chat.conversations.get(ann, { conversationId: id });
  expect([listed.readSeq, listed.unreadCount]).toEqual([seq, 0]);
  // News from others leaves the marks.
  await say(chat, ben, 'ann', 'more');
  await write(chat, ben, group, 'more');
  expect((await marked(chat, ann)).toSorted()).toEqual(['Ops', 'ben']);
  // Reading ends one, without moving the cursor, and answering ends the other, also when the answer is deleted.
  await chat.conversations.markRead(ann, { conversationId: id, seq });
  const answer = await write(chat, ann, group, 'an answer');
  await chat.messages.delete(ann, { conversationId: group, seqs: [answer.seq], forEveryone: true });
  expect(await marked(second.chat, ann)).toEqual([]);
  expect((await chat.conversations.get(ann, { conversationId: id })).unreadCount).toBe(1);
  await chat.conversations.markUnread(ann, id);
  await say(chat, ann, 'ben', 'an answer');
  expect(await marked(second.chat, ann)).toEqual([]);
  // A device that was away learns that the marks are gone.
  const away = new Subscriber(chat, ann, { kinds, personal: true, resumeToken });
  await away.caughtUp();
  const last = away.events.findLast(
    ({ body }) => body.type === 'conversation' && body.conversation.id === id,
  );
  expect(last?.body).toMatchObject({ conversation: { id } });
  expect(JSON.stringify(away.events)).not.toContain('markedUnread');
  // A client that does not know of marks was told of messages only.
  await older.message('an answer');
  expect(older.events.map(({ body }) => body.type)).not.toContain('conversation');
});

it('keeps a draft for all devices, which none overwrites that has not seen it', async () => {
  const { first, second, ann, ben, direct, group } = await startTwo();
  const { conversationId } = direct;
  const [phone, desk] = [first.chat.drafts, second.chat.drafts];
  const device = new Subscriber(second.chat, ann, { personal: true });
  const others = new Subscriber(second.chat, ben, { personal: true });
  const { resumeToken } = await device.caughtUp();
  await others.caughtUp();
  const begun = await phone.save(ann, { conversationId, text: 'I think', knownVersion: 0 });
  expect(begun).toMatchObject({ saved: true, draft: { text: 'I think', version: 1 } });
  expect((await device.until(({ body }) => body.type === 'feature')).body).toEqual(draftEvent(begun.draft));
  // The same again, as after a lost answer, changes nothing.
  expect(await phone.save(ann, { conversationId, text: 'I think', knownVersion: 0 })).toEqual(begun);
  const own = { conversationId, text: 'Something else', knownVersion: 0 };
  expect(await desk.save(ann, own)).toEqual({ saved: false, draft: begun.draft });
  const taken = await desk.save(ann, { ...own, knownVersion: begun.draft.version });
  expect(taken.saved).toBe(true);
  await desk.save(ann, { conversationId: group, text: 'To all', knownVersion: 0 });
  const all = await allPages((pageToken) => phone.list(ann, { pageSize: 1, pageToken }));
  expect(all.map(({ text }) => text).toSorted()).toEqual(['Something else', 'To all']);
  // Who knows only the first one can't remove the second.
  const cleared = { conversationId, text: '' };
  expect((await phone.save(ann, { ...cleared, knownVersion: begun.draft.version })).saved).toBe(false);
  const gone = await phone.save(ann, { ...cleared, knownVersion: taken.draft.version });
  expect(gone).toMatchObject({ saved: true, draft: { text: '', version: 4 } });
  await device.until(({ body }) => isDeepStrictEqual(body, draftEvent(gone.draft)));
  // A version never comes again.
  expect((await phone.save(ann, { ...own, knownVersion: taken.draft.version })).saved).toBe(false);
  const again = await phone.save(ann, own);
  expect(again.draft.version).toBeGreaterThan(taken.draft.version);
  const away = new Subscriber(first.chat, ann, { personal: true, resumeToken });
  await away.caughtUp();
  expect(away.events.map(({ body }) => body)).toContainEqual({ type: 'listChanged', list: 'drafts' });
  expect((await phone.list(ben, { pageSize: 0, pageToken: '' })).items).toEqual([]);
  await say(first.chat, ben, 'ann', 'the end');
  await others.message('the end');
  expect(others.events.map(({ body }) => body.type)).toEqual(['heartbeat', 'heartbeat', 'message']);
});

it('drops the draft with the membership, and takes none for what the caller is not in', async () => {
  const { first, ann, direct, group } = await startTwo();
  const { drafts, groups } = first.chat;
  const cat = await first.join('cat');
  const draft = { conversationId: group, text: 'I', knownVersion: 0 };
  await drafts.save(ann, draft);
  await groups.leave(ann, group);
  expect((await drafts.list(ann, { pageSize: 0, pageToken: '' })).items).toEqual([]);
  const notFound = { reason: 'CONVERSATION_NOT_FOUND' };
  await expect(drafts.save(ann, draft)).rejects.toMatchObject(notFound);
  await expect(drafts.save(cat, { ...draft, conversationId: direct.conversationId })).rejects.toMatchObject(
    notFound,
  );
  const long = { ...draft, conversationId: direct.conversationId, text: 'x'.repeat(16_385) };
  await expect(drafts.save(ann, long)).rejects.toMatchObject({ reason: 'TEXT_TOO_LONG' });
});

it('lists saved messages as they are now, saved last first', async () => {
  const { first, second, ann, ben, direct, group, written } = await startTwo();
  const { chat } = first;
  const device = new Subscriber(second.chat, ann, { personal: true });
  await device.caughtUp();
  const own = await say(chat, ann, 'ben', 'mine');
  const hidden = await say(chat, ben, 'ann', 'hidden');
  for (const { conversationId, seq } of [direct, written, own, hidden, direct])
    await chat.saved.save(ann, { conversationId, seq, remove: false });
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'saved');
  const list = async () => {
    const all = await allPages((pageToken) => second.chat.saved.list(ann, { pageSize: 3, pageToken }));
    return all.map(({ message }) => (message?.deleted ? null : message?.text));
  };
  expect(await list()).toEqual(['hidden', 'mine', 'hello all', 'hello']);
  const { conversationId, seq } = direct;
  await chat.changes.edit(ben, { conversationId, seq, text: 'hello!', clientEditId: 'a' });
  await chat.messages.delete(ann, { conversationId, seqs: [own.seq], forEveryone: true });
  await chat.messages.delete(ann, { conversationId, seqs: [hidden.seq], forEveryone: false });
  await chat.groups.leave(ann, group);
  expect(await list()).toEqual([undefined, null, undefined, 'hello!']);
  const gone = { conversationId: group, seq: written.seq, remove: true };
  await chat.saved.save(ann, gone);
  await chat.saved.save(ann, gone);
  expect(await list()).toEqual([undefined, null, 'hello!']);
  expect((await chat.saved.list(ben, { pageSize: 0, pageToken: '' })).items).toEqual([]);
  for (const [wrong, reason] of [
    [{ conversationId, seq: 99 }, 'MESSAGE_NOT_FOUND'],
    [{ conversationId, seq: own.seq }, 'MESSAGE_DELETED'],
    [{ conversationId: group, seq: written.seq }, 'CONVERSATION_NOT_FOUND'],
  ] as const)
    await expect(chat.saved.save(ann, { ...wrong, remove: false })).rejects.toMatchObject({ reason });
});

it('keeps at most 1,000 messages, and nothing of a deleted account', async () => {
  const { chat, store, join } = await startChat();
  const ann = await join('ann');
  const { conversationId, seq } = await say(chat, ann, 'ann', 'a');
  const one = { conversationId, seq };
  const value = savedTables.head.encode({ count: maxSaved, lastOrder: maxSaved });
  await store.commit({
    checks: [],
    writes: [{ type: 'put', key: savedTables.head.key(ann.accountId), value }],
  });
  await expect(chat.saved.save(ann, { ...one, remove: false })).rejects.toMatchObject({
    reason: 'SAVED_TOO_MANY',
  });
  await chat.drafts.save(ann, { conversationId, text: 'I', knownVersion: 0 });
  await chat.accounts.delete(ann, { password });
  const { results } = await store.read([partitions.user.of(ann.accountId)]);
  expect(results[0]).toEqual([]);
});
