import { expect, it } from 'vitest';
import type { PushServices } from '../../src/features/messaging/notifications/push/push-service.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { pushTables } from '../../src/features/messaging/notifications/push/push-tables.js';
import { reminderTables } from '../../src/features/messaging/reminders/tables.js';
import { maxReminders } from '../../src/model/reminder.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { startWithKinds } from '../testkit/domain/file-kinds.js';
import { deliver } from '../testkit/domain/outbox.js';
import { Subscriber, login, password, startChat } from '../testkit/domain/test-chat.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';

const hour = 3_600_000;
/** Only the test runs rounds. */
const isMyTurn = () => false;

async function start(push?: PushServices) {
  const world = await startWithKinds({ isMyTurn, push });
  const { conversationId, seq } = await world.send(world.ben, 'ann', { text: 'the secret' });
  const request = { conversationId, seq, remindTime: world.clock.now + hour };
  await world.chat.reminders.set(world.ann, request);
  return { ...world, request };
}

it('comes due at the time that was chosen last, and stays until it is done', async () => {
  const { chat, store, clock, ann, request } = await start();
  await chat.reminders.set(ann, { ...request, remindTime: request.remindTime + hour });
  const device = new Subscriber(chat, ann, { personal: true });
  await device.caughtUp();
  for (const due of [false, true, true]) {
    clock.now += hour;
    await deliver(chat, chat.reminderJob);
    expect(await chat.reminders.list(ann)).toMatchObject([{ due, message: { text: 'the secret' } }]);
  }
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'reminders');
  expect(await store.count(reminderTables.timer.range())).toBe(0);
  for (const removed of [true, false]) expect(await chat.reminders.remove(ann, request)).toBe(removed);
});

it('is completed by another node when a commit fails', async () => {
  const { chat, store, clock, ann } = await start();
  let isBroken = false;
  const node = await startChat({
    store: new FaultyStore(store, () => (isBroken ? 'lost' : 'done')),
    clock,
    isMyTurn,
  });
  isBroken = true;
  clock.now += hour;
  await deliver(node.chat, node.chat.reminderJob);
  isBroken = false;
  expect(await store.count(reminderTables.timer.range())).toBe(1);
  await deliver(chat, chat.reminderJob);
  expect(await chat.reminders.list(ann)).toMatchObject([{ due: true }]);
});

it.each([1, 2])('leaves no reminder without a timer if the node dies after commit %i', async (last) => {
  const { chat, store, clock, ben, request } = await start();
  let left = Infinity;
  const dying = new FaultyStore(store, () => ((left -= 1) < 0 ? 'lost' : 'done'));
  const node = await startChat({ store: dying, clock, isMyTurn });
  left = last;
  await expect(node.chat.reminders.set(ben, request)).rejects.toThrow();
  clock.now += 2 * hour;
  await deliver(chat, chat.reminderJob);
  expect(await chat.reminders.list(ben)).toMatchObject(last === 1 ? [] : [{ due: true }]);
  expect(await store.count(reminderTables.timer.range())).toBe(0);
});

it('leaves nothing of a deleted account after its time', async () => {
  const { chat, store, clock, ann } = await start();
  await chat.accounts.delete(ann, { password });
  await expect.poll(async () => store.count(partitions.user.of(ann.accountId))).toBe(0);
  clock.now += 2 * hour;
  await deliver(chat, chat.reminderJob);
  expect([
    await store.count(partitions.user.of(ann.accountId)),
    await store.count(reminderTables.timer.range()),
  ]).toEqual([0, 0]);
});

it('shows nothing of a message that the person cannot read', async () => {
  const { chat, ann, ben, join, request } = await start();
  await expect(chat.reminders.set(await join('cat'), request)).rejects.toMatchObject({
    reason: 'CONVERSATION_NOT_FOUND',
  });
  await chat.messages.delete(ben, {
    conversationId: request.conversationId,
    seqs: [request.seq],
    forEveryone: true,
  });
  expect(JSON.stringify(await chat.reminders.list(ann))).not.toContain('secret');
});

it('refuses a past time, and more than the limit', async () => {
  const { chat, clock, ann, ben, send, request } = await start();
  await expect(chat.reminders.set(ann, { ...request, remindTime: clock.now })).rejects.toMatchObject({
    reason: 'SCHEDULED_TIME_INVALID',
  });
  const add = async () =>
    chat.reminders.set(ann, { ...request, seq: (await send(ben, 'ann', { text: 'more' })).seq });
  for (let i = 1; i < maxReminders; i += 1) await add();
  await expect(add()).rejects.toMatchObject({ reason: 'REMINDERS_TOO_MANY' });
  await chat.reminders.set(ann, request);
});

it('comes due after an export and import', async () => {
  const { store, clock } = await start();
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat } = await startChat({ store: copy, clock, isMyTurn });
  clock.now += hour;
  await deliver(chat, chat.reminderJob);
  expect(await chat.reminders.list(await login(chat, 'ann'))).toMatchObject([{ due: true }]);
});

/** Ann has a device, whose push service asks for a retry once. */
async function startWithDevice() {
  const texts: string[] = [];
  const bytes = new Uint8Array(1);
  const { chat, store, clock, ann, ben, request } = await start({
    accepts: () => true,
    isValid: () => true,
    mayWithdraw: () => false,
    pause: () => 0,
    close: () => undefined,
    newKeyPair: () => ({ publicKey: bytes, privateKey: bytes }),
    send: async (_, { text }) => Promise.resolve(texts.push(text) === 1 ? 1_000 : 'accepted'),
  });
  const value = pushTables.subscription.encode({
    endpoint: 'https://push.example/1',
    key: bytes,
    secret: bytes,
    withText: true,
    createTime: clock.now,
  });
  await store.commit({
    checks: [],
    writes: [{ type: 'put', key: pushTables.subscription.key(ann.accountId, ann.sessionId), value }],
  });
  return { chat, clock, ann, ben, request, texts };
}

it('pushes nothing to a device whose login has expired', async () => {
  const { chat, clock, ann, request, texts } = await startWithDevice();
  const [session] = await chat.sessions.list(ann);
  clock.now = (session?.expireTime ?? 0) + 1;
  await chat.reminders.set(ann, { ...request, remindTime: clock.now + hour });
  clock.now += hour;
  await deliver(chat, chat.reminderJob);
  expect(await chat.reminders.list(ann)).toMatchObject([{ due: true }]);
  expect(texts).toEqual([]);
});

it('pushes until the push service accepts, without a text that was deleted meanwhile', async () => {
  const { chat, clock, ben, request, texts } = await startWithDevice();
  clock.now += hour;
  await deliver(chat, chat.reminderJob);
  await chat.messages.delete(ben, {
    conversationId: request.conversationId,
    seqs: [request.seq],
    forEveryone: true,
  });
  for (let i = 0; i < 2; i += 1) {
    clock.now += 60_000;
    await deliver(chat, chat.reminderJob);
  }
  expect(texts.map((text) => text.includes('the secret'))).toEqual([true, false]);
});

it('names the author in a push, and pushes the text of a text reminder', async () => {
  const { chat, clock, ann, texts } = await startWithDevice();
  await chat.reminders.setText(ann, { id: 'milk', text: 'Buy milk', remindTime: clock.now + 2 * hour });
  for (let i = 0; i < 2; i += 1) {
    clock.now += hour;
    await deliver(chat, chat.reminderJob);
  }
  const payloads = texts.map((text): unknown => JSON.parse(text));
  expect(payloads[0]).toMatchObject({ reminder: { sender: 'ben' }, text: 'the secret' });
  expect(payloads).toContainEqual(
    expect.objectContaining({
      textReminder: true,
      text: 'Buy milk',
    }),
  );
});

it('shows a text reminder only to its owner, also after an export and import', async () => {
  const { chat: before, store, clock, ann: owner, ben } = await start();
  const milk = { id: 'milk', text: 'Buy milk', remindTime: clock.now + hour };
  await before.reminders.setText(owner, milk);
  expect(await before.reminders.listTexts(ben)).toEqual([]);
  expect(await before.reminders.remove(ben, milk)).toBe(false);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat } = await startChat({ store: copy, clock, isMyTurn });
  const ann = await login(chat, 'ann');
  clock.now += hour;
  await deliver(chat, chat.reminderJob);
  expect(await chat.reminders.listTexts(ann)).toEqual([{ ...milk, due: true }]);
  await chat.reminders.setText(ann, { ...milk, remindTime: clock.now + hour });
  expect(await chat.reminders.listTexts(ann)).toMatchObject([{ due: false }]);
  for (const removed of [true, false]) expect(await chat.reminders.remove(ann, milk)).toBe(removed);
});

it('refuses a text reminder that is malformed, past or beyond the shared limit', async () => {
  const { chat, clock, ann } = await start();
  const set = async (change: object) =>
    chat.reminders.setText(ann, { id: 'a', text: 'Buy milk', remindTime: clock.now + hour, ...change });
  for (const change of [{ id: '' }, { text: ' ' }, { text: 'a\nb' }, { text: 'a'.repeat(501) }])
    await expect(set(change)).rejects.toMatchObject({ reason: 'REMINDER_INVALID' });
  await expect(set({ remindTime: clock.now })).rejects.toMatchObject({ reason: 'SCHEDULED_TIME_INVALID' });
  for (let i = 1; i < maxReminders; i += 1) await set({ id: `${i}` });
  await expect(set({})).rejects.toMatchObject({ reason: 'REMINDERS_TOO_MANY' });
});
