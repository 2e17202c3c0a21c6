import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { PushPost } from '../../src/adapters/push/push-post.js';
import { WebPush } from '../../src/adapters/push/web-push.js';
import type { Caller } from '../../src/chat/context/types.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { pushTables } from '../../src/features/messaging/notifications/push/push-tables.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { setUpEncryption } from '../testkit/domain/encryption.js';
import { login, password, say, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { PushService, type PushDevice } from '../testkit/external/push-service.js';
import { itLong } from '../testkit/runner/how-often.js';
import { markRewound } from '../testkit/store/mark-rewound.js';
import { storeOver } from '../testkit/store/store-over.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

function webPush(allowed = ['127.0.0.1'], elapsed = () => performance.now(), patience = 10_000): WebPush {
  const contact = 'mailto:admin@example.org';
  const poster = new PushPost({ contact, allowed, patience });
  return new WebPush({ poster, allowed, elapsed, logger: silentLogger });
}

/** Ann has a phone, on which the page is closed. */
async function world(options: Parameters<typeof startChat>[0] = {}) {
  const service = await PushService.start();
  const server = await startChat({ push: webPush(), ...options });
  const [ann, ben] = [await server.join('ann'), await server.join('ben')];
  const phone = service.device();
  await server.chat.push.subscribe(ann, phone.subscription);
  const told = async (device: PushDevice, count: number) =>
    service.until(() => device.pushed.length >= count).then(() => device.texts);
  return { ...server, service, ann, ben, phone, told };
}

/** Sends texts to a new group of ann's and ben's. */
async function group(chat: Chat, ben: Caller, more: readonly string[] = []) {
  const usernames = ['ann', ...more];
  const settings = {
    topic: '',
    handle: '',
    join: 'invited',
    history: 'all',
    posting: 'all',
    adding: 'all',
  } as const;
  const { id } = await chat.groups.create(ben, { title: 'Pumps', ...settings, usernames, clientGroupId: '' });
  let sent = 0;
  const post = async (text: string, caller = ben) => {
    sent += 1;
    const target = { conversationId: id };
    return chat.messages.send(caller, { target, text, clientMessageId: `g${sent}`, knownSeq: undefined });
  };
  return { id, post };
}

it('a message reaches a device on which nothing is open, once', async () => {
  const { chat, ben, phone, told } = await world();
  await say(chat, ben, 'ann', 'the *pumps* have stopped');
  expect(await told(phone, 1)).toEqual(['the pumps have stopped']);
  const [{ headers, payload } = expect.fail()] = phone.pushed;
  expect(payload).toMatchObject({ seq: 1, with: 'ben', sender: 'ben', unread: 1 });
  expect(headers).toMatchObject({ ttl: '86400', urgency: 'high', 'content-encoding': 'aes128gcm' });
  await say(chat, ben, 'ann', 'again');
  expect(await told(phone, 2)).toEqual(['the pumps have stopped', 'again']);
});

itLong("a flood of a bot's messages notifies a device at a slow pace, and of the newest", async () => {
  const { chat, clock, ben, phone, told } = await world();
  const named = { conversationId: (await group(chat, ben)).id, name: 'alerts' };
  await chat.bots.create(ben, named);
  const { token } = await chat.bots.createToken(ben, { ...named, scope: 'post', label: '' });
  const bot = await chat.sessions.authenticate(token);
  const fromBot = () => phone.texts.filter((text) => text.startsWith('alert'));
  for (let i = 1; i <= 30; i += 1) {
    await chat.webhooks.post(bot, { payload: { text: `alert ${i}` } });
    if (i <= 20) await eventually('the device is notified', () => fromBot().length === i);
  }
  const before = phone.texts.length;
  await say(chat, ben, 'ann', 'hello');
  expect((await told(phone, before + 1)).slice(before)).toEqual(['hello']);
  clock.now += 10_000;
  expect((await told(phone, before + 2)).slice(before)).toEqual(['hello', 'alert 30']);
});

it('after a rewind, a device learns that the numbers are of another history', async () => {
  const { chat, store, ben, phone, told } = await world();
  await markRewound(store, 5, 7);
  await say(chat, ben, 'ann', 'back');
  await told(phone, 1);
  expect(phone.pushed[0]?.payload).toMatchObject({ seq: 1, generation: 7 });
});

it('what a device shows follows what is read, edited and deleted elsewhere', async () => {
  const { chat, ann, ben, phone, told } = await world();
  const { conversationId: id, seq } = await say(chat, ben, 'ann', 'pmps');
  await told(phone, 1);
  await chat.changes.edit(ben, { conversationId: id, seq, text: 'pumps', clientEditId: 'e1' });
  await told(phone, 2);
  expect(phone.pushed[1]?.payload).toMatchObject({ id, seq, text: 'pumps', quiet: true });
  // The device may not have received the first one, which this one replaces.
  expect(phone.pushed[1]?.headers.urgency).toBe('high');
  await chat.conversations.markRead(ann, { conversationId: id, seq });
  await told(phone, 3);
  expect(phone.pushed[2]?.payload).toEqual({ id, seq: 0, upTo: seq, unread: 0 });
  const next = await say(chat, ben, 'ann', 'wrong window');
  await told(phone, 4);
  await chat.messages.delete(ben, { conversationId: id, seqs: [next.seq], forEveryone: true });
  await told(phone, 5);
  expect(phone.pushed[4]?.payload).toEqual({ id, seq: 0, upTo: next.seq, unread: 0 });
  // One that the device has not received yet is replaced.
  expect(new Set(phone.pushed.map(({ headers }) => headers.topic)).size).toBe(1);
});

it('a deleted message takes none away that came before it', async () => {
  const { chat, ann, ben, phone, told } = await world();
  const { id, post } = await group(chat, ben);
  await chat.conversations.setNotifications(ann, {
    conversationId: id,
    notifications: { level: 'mentions' },
  });
  await post('@ann the pumps have stopped');
  await told(phone, 1);
  await post('lunch?');
  const { seq } = await post('@ann oops');
  await told(phone, 2);
  await chat.messages.delete(ben, { conversationId: id, seqs: [seq], forEveryone: true });
  expect(await told(phone, 3)).toEqual([
    '@ann the pumps have stopped',
    '@ann oops',
    '@ann the pumps have stopped',
  ]);
  expect(phone.pushed[2]?.payload.quiet).toBe(true);
});

it('answers notify the followers of their thread, until these read it or leave it', async () => {
  const { chat, ann, ben, phone, told } = await world();
  const { id, post } = await group(chat, ben);
  const [anns, bens] = [new ThreadCalls(chat, ann, id), new ThreadCalls(chat, ben, id)];
  await chat.conversations.setNotifications(ann, {
    conversationId: id,
    notifications: { level: 'mentions' },
  });
  const [own, other] = [await post('which pump?', ann), await post('lunch?')];
  await bens.answer(other.seq, '@all not for her');
  const { seq } = await bens.answer(own.seq, 'the left one');
  await told(phone, 1);
  expect(phone.pushed[0]?.payload).toMatchObject({ seq, thread: own.seq, text: 'the left one', unread: 1 });
  // Reading the conversation does not read the thread.
  await anns.readConversation(seq);
  await chat.changes.edit(ben, { conversationId: id, seq, text: 'the right one', clientEditId: 'e' });
  await told(phone, 2);
  await anns.read(own.seq, seq);
  await told(phone, 3);
  await bens.answer(own.seq, 'or both');
  await told(phone, 4);
  await anns.follow(own.seq, true);
  await told(phone, 5);
  expect(phone.pushed.map(({ payload }) => payload.seq)).toEqual([seq, seq, 0, seq + 1, 0]);
});

it('a reply in a direct conversation notifies until its thread is read', async () => {
  const { chat, ann, ben, phone, told } = await world();
  const { conversationId: id, seq: root } = await say(chat, ann, 'ben', 'which pump?');
  const [anns, bens] = [new ThreadCalls(chat, ann, id), new ThreadCalls(chat, ben, id)];
  const { seq } = await bens.answer(root, 'the left one');
  await told(phone, 1);
  expect(phone.pushed[0]?.payload).toMatchObject({ seq, with: 'ben', directThread: root, unread: 1 });
  expect(phone.pushed[0]?.payload.thread).toBeUndefined();
  await anns.readConversation(seq);
  await chat.changes.edit(ben, { conversationId: id, seq, text: 'the right one', clientEditId: 'e' });
  await told(phone, 2);
  await anns.read(root, seq);
  await told(phone, 3);
  expect(phone.pushed.map(({ payload }) => payload.seq)).toEqual([seq, seq, 0]);
});

it('blocking somebody takes away what a device shows of them', async () => {
  const { chat, ann, ben, phone, told } = await world();
  const { id, post } = await group(chat, ben);
  await post('buy now');
  await told(phone, 1);
  const { conversationId } = await say(chat, ben, 'ann', 'and here');
  await told(phone, 2);
  await chat.blocks.block(ann, 'ben');
  await told(phone, 4);
  const gone = phone.pushed.slice(2).map(({ payload }) => [payload.id, payload.seq]);
  expect(new Map(gone as [string, number][])).toEqual(
    new Map([
      [id, 0],
      [conversationId, 0],
    ]),
  );
});

it('nothing is left of the devices of a deleted account, although no node sends notifications', async () => {
  const { chat, store, ann } = await world({ isMyTurn: () => false });
  await chat.accounts.delete(ann, { password });
  expect((await store.read([partitions.push.all()])).results).toEqual([[]]);
});

it('nobody is told of what they may not see or do not want to hear', async () => {
  const { chat, service, join, ann, ben, phone, told } = await world();
  const cat = await join('cat');
  const { id, post } = await group(chat, ben, ['cat']);
  await service.until(() => phone.additions.length > 0);
  expect(phone.additions[0]?.payload).toMatchObject({ group: 'Pumps', sender: 'ben' });
  await chat.conversations.setNotifications(ann, {
    conversationId: id,
    notifications: { level: 'mentions' },
  });
  await chat.blocks.block(ann, 'cat');
  await post('lunch?');
  await post('@ann, lunch?', cat);
  await post('@ann the pumps have stopped');
  await post('I am on it', ann);
  expect(await told(phone, 1)).toEqual(['@ann the pumps have stopped']);
  expect(phone.pushed[0]?.payload).toMatchObject({ group: 'Pumps', sender: 'ben' });
  await chat.conversations.setNotifications(ann, { conversationId: id, notifications: { level: 'none' } });
  await post('@ann it is urgent');
  await chat.groups.removeMember(ben, { conversationId: id, username: 'ann', ban: false });
  await post('@ann and secret');
  await say(chat, ben, 'ann', 'the end');
  // The group's notification is taken away.
  expect(new Set((await told(phone, 3)).slice(1))).toEqual(new Set([undefined, 'the end']));
});

it('devices without texts are told who has written, and all devices are told', async () => {
  const { chat, ann, ben, phone, told, service } = await world();
  const tablet = service.device(false);
  await chat.push.subscribe(await login(chat, 'ann'), tablet.subscription);
  await say(chat, ben, 'ann', 'secret');
  expect(await told(phone, 1)).toEqual(['secret']);
  expect(await told(tablet, 1)).toEqual([undefined]);
  expect(tablet.pushed[0]?.payload).toMatchObject({ sender: 'ben', with: 'ben' });
  // The next user of the browser gets what is for this user only.
  await chat.push.subscribe(ben, phone.subscription);
  await say(chat, ben, 'ann', 'more');
  await told(tablet, 2);
  expect((await chat.push.state(ann)).subscription).toBeUndefined();
  expect(phone.texts).toEqual(['secret']);
});

it('a device waits while the person uses another one', async () => {
  const { chat, clock, ann, ben, phone, told } = await world();
  const use = () => {
    const present = [{ accountId: ann.accountId, activeFor: 300_000, connectedFor: 60_000 }];
    chat.live.receive({ present, typing: [] });
  };
  use();
  const { conversationId, seq } = await say(chat, ben, 'ann', 'read at the desk');
  clock.now += 20_000;
  await chat.conversations.markRead(ann, { conversationId, seq });
  clock.now += 11_000;
  use();
  await say(chat, ben, 'ann', 'missed');
  // The wait begins whenever the node learns of the message.
  await eventually('the phone is told', () => {
    clock.now += 30_000;
    return phone.pushed.length > 0;
  });
  expect(await told(phone, 1)).toEqual(['missed']);
});

it('keeps to the answers of push services', async () => {
  const clock = { now: Date.now() };
  const push = webPush(['127.0.0.1'], () => clock.now);
  const { chat, ann, ben, phone, told, service } = await world({ push, clock });
  phone.answers = [{ status: 429, headers: { 'retry-after': '60' } }];
  await say(chat, ben, 'ann', 'limited');
  await eventually('the service is left alone', () => push.pause(phone.subscription.endpoint) === 60_000);
  clock.now += 60_000;
  expect(await told(phone, 1)).toEqual(['limited']);
  phone.answers = [{ status: 413 }];
  await say(chat, ben, 'ann', 'long');
  expect(await told(phone, 2)).toEqual(['limited', undefined]);
  phone.answers = [{ status: 410 }];
  await say(chat, ben, 'ann', 'gone');
  await eventually(
    'the subscription is gone',
    async () => (await chat.push.state(ann)).subscription === undefined,
  );
  expect(service.requests).toBe(5);
});

it('calls no addresses inside, whatever a name leads to', async () => {
  const service = await PushService.start();
  const warnings: object[] = [];
  const logger = { warn: (details: object) => void warnings.push(details) };
  const poster = new PushPost({ contact: 'https://a.example', allowed: [] });
  const push = new WebPush({ poster, allowed: [], elapsed: Date.now, logger });
  const { chat, join } = await startChat({ push });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { subscription } = service.device();
  await expect(chat.push.subscribe(ann, subscription)).rejects.toThrow("can't send to this URL");
  const endpoint = subscription.endpoint.replace('http://127.0.0.1', 'https://localhost');
  await chat.push.subscribe(ann, { ...subscription, endpoint });
  await say(chat, ben, 'ann', 'hello');
  await eventually('it is refused', () => warnings.length > 0);
  expect(warnings[0]).toMatchObject({ reason: 'localhost has no public address' });
  expect(service.connections).toBe(0);
});

it('a silent push service does not hold up the devices of others', async () => {
  const { chat, join, ben, phone, told } = await world({ push: webPush(['127.0.0.1'], undefined, 60_000) });
  const silent = await PushService.start();
  const devices = Array.from({ length: 64 }, () => silent.device());
  const names = devices.map((_, i) => `p${i}`);
  for (const [i, { subscription }] of devices.entries())
    await chat.push.subscribe(await join(`p${i}`), subscription);
  const { post } = await group(chat, ben, names);
  await silent.until(() => silent.requests === names.length);
  for (const device of devices) device.answers = ['silence'];
  await post('@all first');
  await silent.until(() => silent.requests === 2 * names.length);
  // Otherwise one notification may tell the phone of both.
  await told(phone, 1);
  await post('@all second');
  expect(await told(phone, 2)).toEqual(['@all first', '@all second']);
});

it('another node continues where the last one has stopped', async () => {
  let leads = true;
  const first = { isMyTurn: () => leads };
  const { chat, store, ann, ben, phone, told, service } = await world(first);
  await say(chat, ben, 'ann', 'first');
  await told(phone, 1);
  // The first node gets no answer, and then it is no longer its turn.
  phone.answers = ['silence'];
  await say(chat, ben, 'ann', 'second');
  await service.until(() => phone.answers.length === 0);
  leads = false;
  const other = await startChat({ store, alone: true, push: webPush() });
  expect(await told(phone, 2)).toEqual(['first', 'second']);
  await say(chat, ben, 'ann', 'third');
  expect(await told(phone, 3)).toEqual(['first', 'second', 'third']);
  // The end of a session ends its subscription.
  await other.chat.sessions.logout(ann);
  await eventually(
    'the subscription is gone',
    async () => (await other.chat.push.state(ann)).subscription === undefined,
  );
});

it('a server that has lost its history when it started tells what nobody was told yet, once', async () => {
  const folder = await temporaryFolder();
  const store = await LmdbStore.open({ folder });
  await raiseSchema(store);
  let leads = true;
  const isMyTurn = () => leads;
  const { chat, ben, phone, told } = await world({ store, isMyTurn });
  const { id, post } = await group(chat, ben);
  await post('first');
  await told(phone, 1);
  leads = false;
  const position = async () => readRow(store, pushTables.position.at());
  await eventually('the node has handed over', async () => (await position())?.record.node === '');
  await post('second');
  await post('third');
  await say(chat, ben, 'ann', 'and you?');
  await chat.close();
  await store.close();
  const again = await LmdbStore.open({ folder });
  const next = await startChat({ store: again, alone: true, push: webPush() });
  expect(new Set((await told(phone, 3)).slice(1))).toEqual(new Set(['third', 'and you?']));
  const target = { conversationId: id };
  const last = { target, text: 'last', clientMessageId: 'last', knownSeq: undefined };
  await next.chat.messages.send(ben, last);
  expect((await told(phone, 4)).slice(3)).toEqual(['last']);
  await next.chat.close();
  await again.close();
});

it('a takeover finishes pushes from before the last stored position, even if the history begins after them', async () => {
  let leads = true;
  const { chat, store, ben, phone, told } = await world({ isMyTurn: () => leads });
  await say(chat, ben, 'ann', 'first');
  await told(phone, 1);
  leads = false;
  const place = pushTables.position.at();
  await eventually('the node has handed over', async () => (await readRow(store, place))?.record.node === '');
  const { revision: position } = await store.read([]);
  await say(chat, ben, 'ann', 'second');
  const { revision: compacted } = await store.read([]);
  // A node has stored its position while that push was under way, and has died.
  await store.commit({
    checks: [],
    writes: [{ type: 'put', ...place.with({ revision: position, node: 'dead' }) }],
  });
  const shortened = storeOver(store, {
    async *changes(after, options) {
      if (after < compacted) throw new StoreError('COMPACTED', 'these changes are gone');
      yield* store.changes(after, options);
    },
  });
  await startChat({ store: shortened, alone: true, push: webPush() });
  expect(await told(phone, 2)).toEqual(['first', 'second']);
});

it('takes away a read message that a dead node may have pushed without storing that', async () => {
  let leads = true;
  const { chat, store, ann, ben, phone, told } = await world({ isMyTurn: () => leads });
  await say(chat, ben, 'ann', 'first');
  await told(phone, 1);
  leads = false;
  const place = pushTables.position.at();
  await eventually('the node has handed over', async () => (await readRow(store, place))?.record.node === '');
  const { revision } = await store.read([]);
  await store.commit({ checks: [], writes: [{ type: 'put', ...place.with({ revision, node: 'dead' }) }] });
  const { id, post } = await group(chat, ben);
  const { seq } = await post('second');
  await chat.conversations.markRead(ann, { conversationId: id, seq });
  await startChat({ store, alone: true, push: webPush() });
  await told(phone, 2);
  expect(phone.pushed[1]?.payload).toMatchObject({ id, seq: 0, upTo: seq });
});

it('tells of a login on a new device', async () => {
  const { chat, phone, told } = await world();
  const device = { client: 'browser', browser: '', system: '', id: 'a', network: '10.0.0.7' } as const;
  const request = { username: 'ann', password, deviceName: 'Firefox', address: '10.0.0.7', device };
  await chat.sessions.login(request);
  await told(phone, 1);
  expect(phone.pushed[0]?.payload).toMatchObject({ device: { name: 'Firefox', address: '10.0.0.7' } });
});

it('tells of a reset of the encryption keys', async () => {
  const { chat, phone, told } = await world();
  const intruder = await login(chat, 'ann');
  await setUpEncryption(chat, intruder);
  await setUpEncryption(chat, intruder);
  await told(phone, 1);
  expect(phone.pushed.map(({ payload }) => payload)).toMatchObject([{ id: 'keys', keysReset: true }]);
});

it('a notification begins with the title of its message', async () => {
  const { chat, ben, phone, told } = await world();
  const { id } = await group(chat, ben);
  await new ThreadCalls(chat, ben, id).send('since *noon*', { title: 'Pump 2 is down' });
  expect(await told(phone, 1)).toEqual(['Pump 2 is down: since noon']);
});
