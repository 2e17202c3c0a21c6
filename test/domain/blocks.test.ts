import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { groupOf, membersOf, textsOf, write } from '../testkit/domain/group-requests.js';
import { Subscriber, allPages, login, password, say, startChat } from '../testkit/domain/test-chat.js';
import { checkStore } from '../testkit/store/check-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const both = ['direct', 'group'] as const;

async function startPair() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const first = await startChat({ store });
  const second = await startChat({ store, clock: first.clock });
  return { store, first, second };
}

async function textsWith(chat: Chat, caller: Caller, username: string): Promise<string[]> {
  const query = { target: { username }, pageSize: 200, beforeSeq: undefined, afterSeq: 0 };
  const all = await allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
  return all.map(({ text }) => text);
}

it('hides what somebody sends who is blocked, also once that is over, and tells nobody', async () => {
  const { chat, join } = await startChat();
  const [ann, ben] = [await join('ann'), await join('ben')];
  await say(chat, ben, 'ann', 'before');
  const device = new Subscriber(chat, ann);
  const { resumeToken } = await device.next();
  const bens = new Subscriber(chat, ben);
  await bens.next();
  await chat.blocks.block(ann, 'Ben');
  await chat.blocks.block(ann, 'ben');
  await say(chat, ben, 'ann', 'hidden');
  await expect(say(chat, ann, 'ben', 'no')).rejects.toMatchObject({ reason: 'PERSON_BLOCKED' });
  await chat.blocks.unblock(ann, 'ben');
  await say(chat, ann, 'ben', 'again');
  await device.message('again');
  await bens.message('again');
  expect(device.texts()).toEqual(['again']);
  expect(bens.texts()).toEqual(['hidden', 'again']);
  expect(bens.events.map(({ body }) => body.type)).toEqual(['heartbeat', 'message', 'message']);
  expect(await textsWith(chat, ann, 'ben')).toEqual(['before', 'again']);
  expect(await textsWith(chat, ben, 'ann')).toEqual(['before', 'hidden', 'again']);
  const away = new Subscriber(chat, ann, { resumeToken });
  await away.caughtUp();
  expect(away.texts()).toEqual(['again']);
  expect(away.events.map(({ body }) => body)).toContainEqual({ type: 'listChanged', list: 'blocks' });
});

it('lets nothing through by changes of earlier messages, and nobody at what is hidden', async () => {
  const { chat, join } = await startChat();
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { conversationId, seq } = await say(chat, ben, 'ann', 'first');
  await say(chat, ben, 'ann', 'second');
  const device = new Subscriber(chat, ann);
  await device.next();
  await chat.blocks.block(ann, 'ben');
  const edit = { conversationId, seq, text: 'rude', clientEditId: 'a' };
  expect((await chat.changes.edit(ben, edit)).text).toBe('rude');
  const hidden = await say(chat, ben, 'ann', 'hidden');
  expect(await textsWith(chat, ann, 'ben')).toEqual(['second']);
  const reaction = { conversationId, seq: hidden.seq, emoji: '👍', remove: false };
  await expect(chat.changes.react(ann, reaction)).rejects.toMatchObject({ reason: 'MESSAGE_NOT_FOUND' });
  expect(await chat.changes.get(ann, { conversationId, seqs: [seq, hidden.seq] })).toEqual([]);
  await chat.blocks.unblock(ann, 'ben');
  await say(chat, ann, 'ben', 'again');
  await device.message('again');
  expect(JSON.stringify(device.events)).not.toMatch(/rude|hidden/);
  expect(await textsWith(chat, ann, 'ben')).toEqual(['second', 'again']);
  expect((await chat.conversations.get(ann, { username: 'ben' })).unreadCount).toBe(1);
});

it('tells all devices of a change, and no others', async () => {
  const { first, second } = await startPair();
  const [ann, ben] = [await first.join('ann'), await first.join('ben')];
  const devices = [new Subscriber(first.chat, ann), new Subscriber(second.chat, ann)];
  const other = new Subscriber(first.chat, ben);
  await Promise.all([...devices, other].map(async (one) => one.next()));
  await first.chat.blocks.block(ann, 'ben');
  for (const device of devices)
    await device.until(({ body }) => body.type === 'listChanged' && body.list === 'blocks');
  await say(first.chat, ben, 'ben', 'to myself');
  await other.message('to myself');
  expect(other.events.map(({ body }) => body)).not.toContainEqual({ type: 'listChanged', list: 'blocks' });
});

it('seems to leave at once when somebody who is blocked adds the one who blocks', async () => {
  const { store, first, second } = await startPair();
  const { chat, join } = first;
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  const { id } = await chat.groups.create(ben, groupOf({ usernames: ['cat'] }));
  const { resumeToken } = await new Subscriber(chat, ann, { kinds: both }).next();
  const device = new Subscriber(second.chat, ann, { kinds: both });
  await device.next();
  await chat.blocks.block(ann, 'ben');
  const usernames = ['ann', 'cat'];
  const made = await chat.groups.create(ben, groupOf({ usernames, clientGroupId: 'a' }));
  expect(made.group?.memberCount).toBe(2);
  await chat.groups.addMembers(ben, { conversationId: id, usernames, allHistory: true });
  await chat.groups.addMembers(ben, { conversationId: id, usernames, allHistory: true });
  expect(await membersOf(chat, cat, id)).toEqual(['ben owner', 'cat member']);
  const twice = ['ben added', 'ann left', 'ben added', 'ann left'];
  expect(await textsOf(chat, cat, id)).toEqual(['ben created', ...twice]);
  expect(await textsOf(chat, cat, made.id)).toEqual(['ben created', 'ann left']);
  // She learns nothing of it, now or later.
  const away = new Subscriber(chat, ann, { resumeToken, kinds: both });
  await away.caughtUp();
  await say(chat, ann, 'ann', 'the end');
  await device.message('the end');
  for (const { events } of [device, away]) {
    const told = events.filter(({ body }) => [id, made.id].some((one) => JSON.stringify(body).includes(one)));
    expect(told).toEqual([]);
  }
  const listed = await chat.conversations.list(ann, { pageSize: 0, pageToken: '', kinds: ['group'] });
  expect(listed.items).toEqual([]);
  // A link works, and so does being added by others.
  const invitation = { conversationId: id, expireTime: undefined, maxUses: 0, allHistory: false };
  const { code } = await chat.groups.createInvitation(ben, invitation);
  expect((await chat.groups.join(ann, { invitation: code })).id).toBe(id);
  await chat.groups.addMembers(cat, { conversationId: made.id, usernames: ['ann'], allHistory: false });
  expect(await membersOf(chat, ann, made.id)).toEqual(['ann member', 'ben owner', 'cat member']);
  expect(await checkStore(store)).toEqual([]);
});

it('shows nothing that somebody who is blocked does to earlier messages, neither at once nor later', async () => {
  const { chat, join } = await startChat();
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { conversationId, seq } = await say(chat, ann, 'ben', 'hello');
  const kind = await say(chat, ben, 'ann', 'nice');
  const react = async (caller: Caller, emoji: string) =>
    chat.changes.react(caller, { conversationId, seq, emoji, remove: false });
  await react(ann, '👍');
  const live = new Subscriber(chat, ann, { changes: true });
  await live.caughtUp();
  await chat.blocks.block(ann, 'ben');
  await live.until(({ body }) => body.type === 'listChanged' && body.list === 'blocks');
  const before = live.events.length;
  await react(ben, '👍');
  await react(ben, '💩');
  const edit = { conversationId, seq: kind.seq, text: 'nasty', clientEditId: 'e1' };
  await chat.changes.edit(ben, edit);
  await say(chat, ann, 'ann', 'a note');
  await live.message('a note');
  expect(JSON.stringify(live.events.slice(before))).not.toMatch(/💩|nasty|messageMarked/);
  const query = { pageSize: 0, pageToken: '', beforeSeq: undefined, afterSeq: 0 };
  const seenBy = async (caller: Caller) => {
    const { items } = await chat.messages.list(caller, { ...query, target: { conversationId } });
    return items[0]?.reactions?.map(({ emoji, count }) => `${emoji} ${count}`);
  };
  expect(await seenBy(ann)).toEqual(['👍 1']);
  // The other one does not notice.
  expect(await seenBy(ben)).toEqual(['👍 2', '💩 1']);
  // What the reader does is shown on all of the reader's devices.
  await react(ann, '🎉');
  await live.until(({ body }) => body.type === 'resync');
  expect(await seenBy(ann)).toEqual(['👍 1', '🎉 1']);
});

it('agrees on what a block hides, whatever is sent on another node at the same time', async () => {
  const { store, first, second } = await startPair();
  const [ann, ben] = [await first.join('ann'), await first.join('ben')];
  const device = new Subscriber(second.chat, ann);
  await device.next();
  const sent = Array.from({ length: 60 }, (_, i) =>
    say(i % 2 === 0 ? first.chat : second.chat, ben, 'ann', `ben ${i}`),
  );
  const own = Array.from({ length: 20 }, async (_, i) =>
    say(i % 2 === 0 ? first.chat : second.chat, ann, 'ben', `ann ${i}`).catch((error: unknown) => error),
  );
  for (let i = 0; i < 6; i += 1) {
    const { blocks } = (i % 3 === 0 ? first : second).chat;
    await (i % 2 === 0 ? blocks.block(ann, 'ben') : blocks.unblock(ann, 'ben'));
  }
  await Promise.all(sent);
  const answers = await Promise.all(own);
  await say(first.chat, ann, 'ben', 'the end');
  await device.message('the end');
  const seen = await textsWith(first.chat, ann, 'ben');
  expect(device.texts()).toEqual(seen);
  // What she has sent is there for her, too.
  const stored = answers.flatMap((answer) =>
    answer instanceof Error ? [] : [(answer as { text: string }).text],
  );
  expect(seen.filter((text) => text.startsWith('ann')).sort()).toEqual(stored.sort());
  const [talk] = (await second.chat.conversations.list(ann, { pageSize: 0, pageToken: '' })).items;
  expect(talk?.unreadCount).toBe(seen.filter((text) => text.startsWith('ben')).length);
  expect(await checkStore(store)).toEqual([]);
});

it('ends with the account of either, and leaves nothing behind', async () => {
  const { chat, store, join } = await startChat();
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  for (const name of ['ben', 'cat']) await chat.blocks.block(ann, name);
  await chat.blocks.block(ben, 'ann');
  await say(chat, cat, 'ann', 'hidden');
  await chat.accounts.delete(cat, { password });
  const blocked = async (caller: Caller) =>
    (await chat.blocks.list(caller, { pageSize: 0, pageToken: '' })).items.map(({ username }) => username);
  expect(await blocked(ann)).toEqual(['ben']);
  // A new account of that name is somebody else.
  await join('cat');
  expect(await blocked(ann)).toEqual(['ben']);
  await chat.accounts.delete(ann, { password });
  expect(await blocked(ben)).toEqual([]);
  expect(await checkStore(store)).toEqual([]);
});

it('refuses what makes no sense, and more than a thousand people', async () => {
  const { chat, join } = (await startPair()).first;
  const ann = await join('ann');
  const refused = async (username: string, reason: string) => {
    await expect(chat.blocks.block(ann, username)).rejects.toMatchObject({ reason });
    await expect(chat.blocks.unblock(ann, username)).rejects.toMatchObject({ reason });
  };
  await refused('ANN', 'BLOCKED_YOURSELF');
  await refused('nobody', 'ACCOUNT_NOT_FOUND');
  await refused('', 'USERNAME_MISSING');
  await refused('a b', 'USERNAME_INVALID');
  const names = Array.from({ length: 1_001 }, (_, i) => `p${String(i).padStart(4, '0')}`);
  for (const username of names) await chat.accounts.create({ username, password });
  for (const name of names.slice(1)) await chat.blocks.block(ann, name);
  await expect(chat.blocks.block(ann, 'p0000')).rejects.toMatchObject({ reason: 'BLOCKS_TOO_MANY' });
  const listed = await allPages((pageToken) => chat.blocks.list(ann, { pageSize: 150, pageToken }));
  expect(listed.map(({ username }) => username)).toEqual(names.slice(1));
  const group = await chat.groups.create(ann, groupOf({ usernames: ['p0000', 'p0001'] }));
  const [fan, pest] = [await login(chat, 'p0000'), await login(chat, 'p0001')];
  await write(chat, pest, group.id, '@ann');
  await write(chat, fan, group.id, 'hello');
  const { unreadCount, group: about } = await chat.conversations.get(ann, { conversationId: group.id });
  expect([unreadCount, about?.mentionCount]).toEqual([1, 0]);
}, 60_000);

it('does not count what a blocked person thinks of a group’s messages, for the one who blocks alone', async () => {
  const { chat, join } = await startChat();
  const [ann, ben, cleo] = [await join('ann'), await join('ben'), await join('cleo')];
  const { id: conversationId } = await chat.groups.create(ann, groupOf({ usernames: ['ben', 'cleo'] }));
  const { seq } = await write(chat, cleo, conversationId, 'hello');
  const react = async (caller: Caller, emoji: string) =>
    chat.changes.react(caller, { conversationId, seq, emoji, remove: false });
  for (const emoji of ['👍', '💩']) await react(ben, emoji);
  await react(cleo, '👍');
  const live = new Subscriber(chat, ann, { changes: true, kinds: both });
  await live.caughtUp();
  await chat.blocks.block(ann, 'ben');
  await live.until(({ body }) => body.type === 'listChanged' && body.list === 'blocks');
  const seenBy = async (caller: Caller) => {
    const [message] = await chat.changes.get(caller, { conversationId, seqs: [seq] });
    return message?.reactions?.map(({ emoji, count }) => `${emoji} ${count}`);
  };
  expect(await seenBy(ann)).toEqual(['👍 1']);
  expect(await seenBy(cleo)).toEqual(['👍 2', '💩 1']);
  const page = { conversationId, seq, emoji: '👍', pageSize: 0, pageToken: '' };
  expect((await chat.changes.listReactions(ann, page)).items.map(({ username }) => username)).toEqual([
    'cleo',
  ]);
  await react(ann, '👍');
  const { body } = await live.until((event) => event.body.type === 'messageMarked');
  expect(body).toMatchObject({ reactions: [{ emoji: '👍', count: 2 }], reacted: [{ username: 'ann' }] });
  await react(ben, '🎉');
  await react(cleo, '🎉');
  // There is no event for the reaction of the blocked person.
  const later = await live.until((event) => event.body.type === 'messageMarked');
  expect(later.body).toMatchObject({
    reactions: [{ count: 2 }, { emoji: '🎉', count: 1 }],
    reacted: [{ username: 'cleo' }],
  });
  await chat.blocks.unblock(ann, 'ben');
  await expect.poll(async () => seenBy(ann)).toEqual(['👍 3', '💩 1', '🎉 2']);
});

it('mutes somebody before the first message', async () => {
  const { chat, join, store } = await startChat();
  const [ann, ben] = [await join('ann'), await join('ben')];
  const find = async (unopened: boolean) => chat.conversations.get(ann, { username: 'ben' }, { unopened });
  const { id } = await find(true);
  await expect(find(false)).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
  await chat.conversations.setNotifications(ann, { username: 'ben', notifications: { level: 'none' } });
  const muted = { id, title: 'ben', headSeq: 0, notifications: { level: 'none' } };
  expect(await find(true)).toMatchObject(muted);
  const { items } = await chat.conversations.list(ann, { pageSize: 0, pageToken: '', kinds: both });
  expect(items).toEqual([]);
  await expect(chat.conversations.get(ben, { username: 'ann' })).rejects.toMatchObject({
    reason: 'CONVERSATION_NOT_FOUND',
  });
  await say(chat, ben, 'ann', 'hello');
  expect(await find(false)).toMatchObject({ ...muted, headSeq: 1, unreadCount: 1 });
  // Nothing of it stays behind when the other account goes before its first message.
  const cleo = await join('cleo');
  await chat.conversations.setNotifications(ann, { username: 'cleo', notifications: { level: 'none' } });
  await chat.accounts.delete(cleo, { password });
  expect(await checkStore(store)).toEqual([]);
});
