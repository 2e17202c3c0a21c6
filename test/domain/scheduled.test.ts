import { expect, it } from 'vitest';
import type { Caller, Target } from '../../src/chat/context/types.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { scheduledTables } from '../../src/features/messaging/scheduled-messages/tables.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { Subscriber, login, password, startChat, say } from '../testkit/domain/test-chat.js';
import { FaultyStore, type Fate } from '../testkit/store/faulty-store.js';
import { markRewound } from '../testkit/store/mark-rewound.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const hour = 3_600_000;
/** Only the test runs rounds. */
const isMyTurn = () => false;

async function start() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat, clock, join } = await startChat({ store, isMyTurn });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const request = (id: string, target: Target = { username: 'ben' }, delay = hour) => ({
    id,
    target,
    text: `text ${id}`,
    sendTime: clock.now + delay,
  });
  /** Another node, whose commit with this number meets a fate. */
  const failing = async (at: number, fate: Fate) => {
    const armed = { from: Infinity, met: false };
    const faulty = new FaultyStore(store, (number) => {
      armed.met ||= number === armed.from + at;
      return number === armed.from + at ? fate : 'done';
    });
    const node = await startChat({ store: faulty, clock, isMyTurn });
    armed.from = faulty.commits;
    return { chat: node.chat, armed };
  };
  return { store, chat, clock, ann, ben, request, failing };
}

async function texts(chat: Chat, caller: Caller, target: Target = { username: 'ann' }) {
  const page = { target, pageSize: 0, pageToken: '', beforeSeq: undefined, afterSeq: 0 };
  return (await chat.messages.list(caller, page)).items.flatMap(({ text, event }) => (event ? [] : [text]));
}

it('sends each message at its time, in order, also as the first of a conversation', async () => {
  const { store, chat, clock, ann, ben, request } = await start();
  const device = new Subscriber(chat, ann, { personal: true });
  await device.caughtUp();
  const second = request('a', undefined, 2 * hour);
  await chat.scheduled.schedule(ann, second);
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'scheduled');
  await chat.scheduled.schedule(ann, { ...second, text: 'a repetition' });
  await chat.scheduled.schedule(ann, request('b'));
  await chat.scheduled.schedule(ann, request('c', undefined, 3 * hour));
  expect(await chat.scheduled.list(ann)).toMatchObject([
    { id: 'b', username: 'ben' },
    { id: 'a' },
    { id: 'c' },
  ]);
  expect(await chat.scheduled.list(ben)).toEqual([]);
  clock.now += hour - 1;
  expect(await chat.scheduler.round()).toBe(clock.now + 1);
  expect(await texts(chat, ben)).toEqual([]);
  clock.now += hour + 1;
  await chat.scheduler.round();
  expect(await texts(chat, ben)).toEqual(['text b', 'text a']);
  // A repetition that comes after the message was sent does not schedule it again.
  await expect(chat.scheduled.schedule(ann, second)).rejects.toMatchObject({
    reason: 'SCHEDULED_TIME_INVALID',
  });

  await chat.scheduled.update(ann, 'c', { text: 'changed', sendTime: clock.now + 5 * hour });
  clock.now += 2 * hour;
  await chat.scheduler.round();
  expect(await texts(chat, ben)).toHaveLength(2);
  await chat.scheduled.update(ann, 'c', { sendTime: 'now' });
  await device.message('changed');
  clock.now += 60_000;
  await chat.scheduler.round();
  expect(await chat.scheduled.list(ann)).toEqual([]);
  expect(await store.count(scheduledTables.timer.range())).toBe(0);
});

it.each(['killedBefore', 'killedAfter', 'lost', 'applied', 'late'] as const)(
  'sends a message once, whichever commit of the sending node is %s',
  async (fate) => {
    let at = 0;
    for (; ; at += 1) {
      const { store, chat, clock, ann, ben, request, failing } = await start();
      await chat.scheduled.schedule(ann, request('a'));
      clock.now += hour;
      const node = await failing(at, fate);
      await node.chat.scheduler.round().catch(() => undefined);
      clock.now += 60_000;
      await chat.scheduler.round();
      expect(await texts(chat, ben)).toEqual(['text a']);
      expect(await chat.scheduled.list(ann)).toEqual([]);
      expect(await store.count(scheduledTables.timer.range())).toBe(0);
      if (!node.armed.met) break;
    }
    expect(at).toBeGreaterThanOrEqual(4);
  },
);

it('after an interruption, reports no sent message as refused, and sends none days later', async () => {
  for (const [isSent, isLate] of [
    [true, false],
    [true, true],
    [false, true],
  ]) {
    const { chat, clock, ann, ben, request, failing } = await start();
    await say(chat, ann, 'ben', 'hello');
    await chat.scheduled.schedule(ann, request('a'));
    clock.now += hour;
    // The first commit marks the message, the second one sends it.
    await (await failing(isSent ? 1 : 0, 'killedAfter')).chat.scheduler.round().catch(() => undefined);
    if (isLate) clock.now += 25 * hour;
    else await chat.administration.silence(operator, { username: 'ann', silenced: true });
    await chat.scheduler.round();
    expect(await texts(chat, ben)).toEqual(isSent ? ['hello', 'text a'] : ['hello']);
    expect(await chat.scheduled.list(ann)).toMatchObject(
      isSent ? [] : [{ refusal: { reason: 'SCHEDULED_TOO_LATE' } }],
    );
  }
});

it('after a rewind, holds what came due meanwhile until its author decides, and sends the rest', async () => {
  const { store, chat, clock, ann, ben, request } = await start();
  for (const id of ['a', 'b', 'c']) await chat.scheduled.schedule(ann, request(id));
  await chat.scheduled.schedule(ann, request('later', undefined, 50 * hour));
  // The restoring machine's clock is an hour ahead.
  await markRewound(store, clock.now, clock.now + 49 * hour);
  clock.now += 48 * hour;
  const device = new Subscriber(chat, ann, { personal: true });
  await device.caughtUp();
  await chat.scheduler.round();
  const reasons = (await chat.scheduled.list(ann)).map(({ refusal }) => refusal?.reason);
  expect(reasons).toEqual(['SCHEDULED_HELD', 'SCHEDULED_HELD', 'SCHEDULED_HELD', undefined]);
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'scheduled');
  await chat.scheduled.update(ann, 'a', { sendTime: 'now' });
  await device.message('text a');
  await chat.scheduled.update(ann, 'b', { sendTime: clock.now + 1 });
  await chat.scheduled.cancel(ann, 'c');
  clock.now += 2 * hour;
  await chat.scheduler.round();
  expect(await texts(chat, ben)).toEqual(['text a', 'text b', 'text later']);
});

it.each([true, false])(
  'after a rewind, holds a message that was being sent unless it is there: %s',
  async (isSent) => {
    const { store, chat, clock, ann, request, failing } = await start();
    await say(chat, ann, 'ben', 'hello');
    await chat.scheduled.schedule(ann, request('a'));
    clock.now += hour;
    await (await failing(isSent ? 1 : 0, 'killedAfter')).chat.scheduler.round().catch(() => undefined);
    await markRewound(store, clock.now);
    await chat.scheduler.round();
    expect(await chat.scheduled.list(ann)).toMatchObject(
      isSent ? [] : [{ refusal: { reason: 'SCHEDULED_HELD' } }],
    );
  },
);

it('after a rewind, holds what came due until the first start, but not until later ones', async () => {
  const { store, chat, clock, ann, ben, request } = await start();
  await chat.scheduled.schedule(ann, request('a'));
  await chat.scheduled.schedule(ann, request('b', undefined, 3 * hour));
  await markRewound(store, clock.now);
  for (let starts = 0; starts < 2; starts += 1) {
    clock.now += 2 * hour;
    await (await startChat({ store, clock, isMyTurn })).chat.scheduler.round();
  }
  expect(await texts(chat, ben)).toEqual(['text b']);
  expect(await chat.scheduled.list(ann)).toMatchObject([{ id: 'a', refusal: { reason: 'SCHEDULED_HELD' } }]);
});

it('after a rewind, still holds a message at the next start if holding it has failed', async () => {
  const { store, chat, clock, ann, ben, request, failing } = await start();
  await chat.scheduled.schedule(ann, request('a'));
  await chat.scheduled.schedule(ann, request('b', undefined, 3 * hour));
  await markRewound(store, clock.now);
  clock.now += 2 * hour;
  await (await failing(0, 'lost')).chat.scheduler.round();
  await (await startChat({ store, clock, isMyTurn })).chat.scheduler.round();
  expect(await texts(chat, ben)).toEqual([]);
  expect(await chat.scheduled.list(ann)).toMatchObject([
    { refusal: { reason: 'SCHEDULED_HELD' } },
    { id: 'b' },
  ]);
});

it('sends nothing while an import is unfinished', async () => {
  const { store, chat, clock, ann, ben, request } = await start();
  await chat.scheduled.schedule(ann, request('a'));
  clock.now += hour;
  for (const state of ['unfinished', 'done'] as const) {
    const value = tables.importMarker.encode({ file: '', run: '', line: 1, state });
    await store.commit({ checks: [], writes: [{ type: 'put', key: tables.importMarker.key(), value }] });
    await chat.scheduler.round();
    expect(await texts(chat, ben)).toEqual(state === 'done' ? ['text a'] : []);
  }
});

it('sends messages for the same time in the order in which they were scheduled', async () => {
  const { chat, clock, ann, ben, request } = await start();
  for (const id of ['z', 'b', 'y', 'a']) await chat.scheduled.schedule(ann, request(id));
  await chat.scheduled.cancel(ann, 'z');
  await chat.scheduled.schedule(ann, request('c', undefined, 2 * hour));
  await chat.scheduled.update(ann, 'c', { sendTime: clock.now + hour });
  await chat.scheduled.update(ann, 'b', { text: 'first' });
  const order = ['first', 'text y', 'text a', 'text c'];
  expect((await chat.scheduled.list(ann)).map(({ text }) => text)).toEqual(order);
  clock.now += hour + 1_000;
  await chat.scheduler.round();
  expect(await texts(chat, ben)).toEqual(order);
});

it('does not call a message refused that it has stored', async () => {
  const { chat, ann, request, failing } = await start();
  const scheduling = (await failing(2, 'unavailable')).chat.scheduled.schedule(ann, request('a'));
  await expect(scheduling).rejects.toMatchObject({ reason: 'OUTCOME_UNKNOWN' });
  const changing = (await failing(2, 'unavailable')).chat.scheduled.update(ann, 'a', { text: 'changed' });
  await expect(changing).rejects.toMatchObject({ reason: 'OUTCOME_UNKNOWN' });
  expect(await chat.scheduled.list(ann)).toMatchObject([{ text: 'changed' }]);
});

it('sends what it lists, wherever scheduling was interrupted', async () => {
  const listed: number[] = [];
  for (const at of [0, 1, 2]) {
    const { chat, clock, ann, ben, request, failing } = await start();
    const node = await failing(at, 'killedAfter');
    await expect(node.chat.scheduled.schedule(ann, request('a'))).rejects.toThrow(
      at < 2 ? 'killed' : "couldn't confirm",
    );
    const waiting = await chat.scheduled.list(ann);
    listed.push(waiting.length);
    clock.now += hour;
    await chat.scheduler.round();
    expect(await texts(chat, ben)).toEqual(waiting.map(({ text }) => text));
  }
  expect(listed).toEqual([0, 1, 1]);
});

it.each([
  [1, 'ends'],
  [61_000, 'goes on'],
])('sends a message that is stored %i ms after its timer came due, if the call %s', async (delay, call) => {
  const { store, chat, clock, ann, ben, request } = await start();
  const soon = request('a', undefined, 1);
  const key = scheduledTables.message.key(ann.accountId, 'a');
  const slow = storeOver(store, {
    async commit(commit) {
      if (commit.writes.some((write) => write.type === 'put' && Buffer.compare(write.key, key) === 0)) {
        clock.now += delay;
        await chat.scheduler.round();
        if (call === 'ends') await store.commit(commit).then(async () => Promise.reject(new Error('killed')));
      }
      return store.commit(commit);
    },
  });
  await (
    await startChat({ store: slow, clock, isMyTurn })
  ).chat.scheduled
    .schedule(ann, soon)
    .catch(() => undefined);
  await chat.scheduler.round();
  expect(await texts(chat, ben)).toEqual(['text a']);
});

it('two nodes send it once, and what was cancelled is never sent', async () => {
  const outcomes = new Set<string>();
  for (let turns = 0; turns < 60; turns += 3) {
    const { store, chat, clock, ann, ben, request } = await start();
    const other = await startChat({ store, clock, isMyTurn });
    await chat.scheduled.schedule(ann, request('a'));
    clock.now += hour;
    const rounds = Promise.all([chat.scheduler.round(), other.chat.scheduler.round()]);
    for (let i = 0; i < turns; i += 1) await (turns < 30 ? Promise.resolve() : new Promise(setImmediate));
    const cancelled = await chat.scheduled.cancel(ann, 'a').catch(() => false);
    await rounds;
    expect(await texts(chat, ben)).toEqual(cancelled ? [] : ['text a']);
    outcomes.add(String(cancelled));
  }
  expect([...outcomes].sort()).toEqual(['false', 'true']);
});

it('uses the rights of the time of sending, and keeps what it refuses', async () => {
  const { chat, clock, ann, ben, request } = await start();
  const { id: conversationId } = await chat.groups.create(ben, groupOf({ usernames: ['ann'] }));
  await chat.scheduled.schedule(ann, request('removed', { conversationId }));
  await chat.scheduled.schedule(ann, request('late', undefined, 2 * hour));
  await chat.groups.removeMember(ben, { conversationId, username: 'ann', ban: false });
  clock.now += hour;
  await chat.scheduler.round();
  clock.now += 26 * hour;
  await chat.scheduler.round();
  const refusals = async () => (await chat.scheduled.list(ann)).map(({ refusal }) => refusal?.reason);
  expect(await refusals()).toEqual(['CONVERSATION_NOT_FOUND', 'SCHEDULED_TOO_LATE']);
  expect([await texts(chat, ben, { conversationId }), await texts(chat, ben)]).toEqual([[], []]);
  await expect(chat.scheduled.schedule(ann, request('x', { conversationId }))).rejects.toMatchObject({
    reason: 'CONVERSATION_NOT_FOUND',
  });

  await chat.scheduled.update(ann, 'late', { sendTime: clock.now + hour });
  await chat.administration.disable(operator, { username: 'ann' });
  clock.now += hour;
  await chat.scheduler.round();
  expect(await texts(chat, ben).catch(() => [])).toEqual([]);
  await chat.administration.enable(operator, { username: 'ann' });
  expect(await refusals()).toEqual(['CONVERSATION_NOT_FOUND', 'ACCOUNT_DISABLED']);
});

it('shows its author a message for a deleted channel as refused, until they cancel it', async () => {
  const { chat, clock, ann, ben, request } = await start();
  const { id: conversationId } = await chat.groups.create(ben, groupOf({ usernames: ['ann'] }));
  await chat.scheduled.schedule(ann, request('gone', { conversationId }));
  await chat.groups.delete(ben, conversationId);
  clock.now += hour;
  await chat.scheduler.round();
  expect(await chat.scheduled.list(ann)).toMatchObject([{ refusal: { reason: 'CONVERSATION_NOT_FOUND' } }]);
  expect([await chat.scheduled.cancel(ann, 'gone'), await chat.scheduled.list(ann)]).toEqual([true, []]);
});

it('says so if the other person was disabled before the first message', async () => {
  const { chat, clock, ann, request } = await start();
  await chat.scheduled.schedule(ann, request('a'));
  await chat.administration.disable(operator, { username: 'ben' });
  clock.now += hour;
  await chat.scheduler.round();
  expect(await chat.scheduled.list(ann)).toMatchObject([
    { username: 'ben', refusal: { reason: 'SCHEDULED_PERSON_GONE' } },
  ]);
});

it('sends nothing of a deleted account, and nothing to a new owner of a name', async () => {
  const { store, chat, clock, ann, ben, request } = await start();
  await chat.scheduled.schedule(ann, request('a'));
  await chat.scheduled.schedule(ben, request('b', { username: 'ann' }));
  await chat.accounts.delete(ben, { password });
  await chat.accounts.create({ username: 'ben', password });
  clock.now += 2 * hour;
  await chat.scheduler.round();
  expect(await texts(chat, await login(chat, 'ben'))).toEqual([]);
  expect(await chat.scheduled.list(ann)).toMatchObject([
    { username: '', refusal: { reason: 'SCHEDULED_PERSON_GONE' } },
  ]);
  expect(await store.count(scheduledTables.timer.range())).toBe(0);
});

it('refuses past times, bad ids and a message too many', async () => {
  const { chat, ann, request } = await start();
  const refusal = async (one: ReturnType<typeof request>) =>
    chat.scheduled.schedule(ann, one).catch((error: unknown) => (error as { reason: string }).reason);
  expect(await refusal(request('a', undefined, 0))).toBe('SCHEDULED_TIME_INVALID');
  expect(await refusal(request('a', undefined, 367 * 24 * hour))).toBe('SCHEDULED_TIME_INVALID');
  expect(await refusal(request('x'.repeat(65)))).toBe('SCHEDULED_ID_INVALID');
  expect(await refusal(request('a b'))).toBe('SCHEDULED_ID_INVALID');
  for (let i = 0; i < 100; i += 1) await chat.scheduled.schedule(ann, request(`${i}`));
  expect(await refusal(request('a'))).toBe('SCHEDULED_TOO_MANY');
  expect([await chat.scheduled.cancel(ann, '7'), await chat.scheduled.cancel(ann, '7')]).toEqual([
    true,
    false,
  ]);
  expect(await refusal(request('a'))).toMatchObject({ id: 'a' });
});

const uuid = '3f9a1c07-b2e4-4c1d-9a55-0e6f7d8c9b1a';

it('cancels a message whose ID is a UUID', async () => {
  const { chat, clock, join } = await startChat({ isMyTurn });
  const ann = await join('ann');
  const request = { id: uuid, target: { username: 'ann' }, text: 'hi', sendTime: clock.now + hour };
  await chat.scheduled.schedule(ann, request);
  expect(await chat.scheduled.cancel(ann, uuid)).toBe(true);
});

it('an export and a backup take them along, and the new server sends them', async () => {
  const ids = ['a', uuid, 'a:b/c="d"', 'x'.repeat(54), 'x'.repeat(55), 'x'.repeat(64)];
  const { store, folder } = await storeInFolder();
  const { chat, clock, join } = await startChat({ store, isMyTurn });
  const [ann] = [await join('ann'), await join('ben')];
  const request = { target: { username: 'ben' }, sendTime: clock.now + hour };
  for (const id of ids) await chat.scheduled.schedule(ann, { ...request, id, text: id });
  const text = await exportText(store);
  const [imported, restored] = [await openStore(), await openStore()];
  await importText(imported, text);
  expect(bodyOf(await exportText(imported))).toEqual(bodyOf(text));
  await restoreText(restored, await backupOf(folder));
  clock.now += hour + ids.length;
  for (const other of [imported, restored]) {
    const { chat: moved } = await startChat({ store: other, clock, isMyTurn });
    await moved.scheduler.round();
    expect(await texts(moved, await login(moved, 'ben'))).toEqual(ids);
  }
});
