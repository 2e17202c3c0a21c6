import { expect, it } from 'vitest';
import { tables } from '../../src/chat/tables/tables.js';
import { textsOf } from '../../src/model/search/message-matcher.js';
import { urgentLimits } from '../../src/model/content/urgent.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { operator } from '../testkit/domain/admin.js';
import { MemoryContents, inStore, packing, sendMany } from '../testkit/domain/packs.js';
import { Subscriber, password, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import {
  any,
  each,
  expectRefusal,
  hour,
  isMyTurn,
  startUrgent,
  step,
} from '../testkit/domain/urgent-group.js';
import { WriterLink } from '../testkit/network/writer-link.js';
import { auditChanges } from '../testkit/store/change-audit.js';

it('addresses those named, else those mentioned, else the first step, else everybody', async () => {
  const { chat, ben, send, setPolicy, notified } = await startUrgent();
  await chat.teams.create(operator, { name: 'oncall', usernames: ['ben', 'cat'] });
  expect(await notified(await send('fire'))).toBe('ann,cat,dan');
  await setPolicy({ steps: [{ ...step, afterSeconds: 0 }] });
  expect(await notified(await send('fire'))).toBe('dan');
  expect(await notified(await send('@ann @oncall fire'))).toBe('ann,cat');
  const toTeam = { content: { ...any, to: ['OnCall'] } };
  expect(await notified(await send('@ann fire', toTeam))).toBe('cat');
  await expectRefusal(send('fire', toTeam, { ...ben, guest: true }), 'URGENT_NO_RECIPIENTS');
  expect(await notified(await send('Logs lost their @timestamp field'))).toBe('dan');
  await expectRefusal(send('fire', { content: { ...any, to: ['ben'] } }), 'URGENT_NO_RECIPIENTS');
  await expectRefusal(send('fire', { content: { ...any, to: ['ann', 'typo'] } }), 'URGENT_NO_RECIPIENTS');
  await expectRefusal(send('fire', { target: { username: 'ben' } }), 'URGENT_NO_RECIPIENTS');
  await setPolicy({ senders: 'admins' });
  await expectRefusal(send('fire'), 'URGENT_DENIED');
});

it('previews the people whom a send addresses', async () => {
  const { chat, id, ben, send, setPolicy, notified } = await startUrgent();
  await chat.teams.create(operator, { name: 'oncall', usernames: ['ben', 'cat'] });
  await setPolicy({ steps: [{ ...step, afterSeconds: 0 }] });
  for (const text of ['fire', '@timestamp', '@ben', '@ann @oncall @typo', '@channel', '`@ann`']) {
    const { people } = await chat.messages.previewUrgent(ben, id, text);
    const names = people.map(({ username }) => username);
    expect(names.sort().join(), text).toBe(await notified(await send(text)));
  }
  await setPolicy({ senders: 'admins' });
  await expectRefusal(chat.messages.previewUrgent(ben, id, ''), 'URGENT_DENIED');
});

it('the first acknowledgement ends it for all, also in a thread and after an edit', async () => {
  const { chat, store, join, ben, cat, dan, send } = await startUrgent();
  const root = await send('root', { content: undefined });
  const sent = await send('@cat fire', { threadSeq: root.seq });
  const target = { conversationId: sent.conversationId, seq: sent.seq };
  expect(textsOf(sent)).toEqual(['@cat fire']);
  await chat.changes.edit(ben, { ...target, text: 'smoke', clientEditId: 'e' });
  expect(await chat.urgent.listPending(cat)).toMatchObject([{ text: 'smoke' }]);
  await expectRefusal(chat.urgent.acknowledge(cat, root), 'NOT_URGENT');
  await expectRefusal(chat.urgent.acknowledge(ben, sent), 'URGENT_NOT_ADDRESSED');
  await expectRefusal(chat.urgent.acknowledge(await join('eve'), sent), 'CONVERSATION_NOT_FOUND');
  await expectRefusal(chat.urgent.cancel(cat, sent), 'URGENT_NOT_YOURS');
  const subscriber = new Subscriber(chat, cat, { kinds: ['group'], changes: true });
  await subscriber.caughtUp();
  const { content } = await chat.urgent.acknowledge(dan, sent);
  expect(content).toMatchObject({ state: 'acknowledged', endedBy: 'dan' });
  const event = await subscriber.until(
    ({ body }) =>
      body.type === 'messageChanged' &&
      body.message.content?.type === 'urgent' &&
      body.message.content.state !== 'open',
  );
  expect(event.body).toMatchObject({ message: { content } });
  expect((await chat.urgent.acknowledge(dan, sent)).content).toEqual(content);
  expect(await chat.urgent.listPending(cat)).toEqual([]);
  expect(await auditChanges(store)).toEqual([]);
});

it('waits for each recipient except leavers, and people of later steps silence only themselves', async () => {
  const { chat, clock, ann, cat, dan, id, send, setPolicy, notified, summary } = await startUrgent();
  await setPolicy({ steps: [step] });
  const sent = await send('@ann @cat fire', { content: each });
  await expectRefusal(chat.urgent.acknowledge(dan, sent), 'URGENT_NOT_ADDRESSED');
  clock.now += 60_000;
  await chat.escalations.begin(sent);
  await Promise.all([dan, ann, ann].map((one) => chat.urgent.acknowledge(one, sent)));
  expect(await summary(sent)).toMatchObject({ state: 'open', addressedCount: 2, acknowledgedCount: 1 });
  expect(await notified(sent)).toBe('cat');
  await chat.groups.leave(cat, id);
  expect(await notified(sent)).toBe('');
  clock.now += hour;
  await chat.escalations.begin(sent);
  expect(await summary(sent)).toMatchObject({ state: 'acknowledged', addressedCount: 1 });
});

it('two nodes begin a step once, and none after an acknowledgement', async () => {
  const { chat, store, clock, cat, send, setPolicy, summary } = await startUrgent();
  const other = (await startChat({ store, clock, isMyTurn })).chat;
  await setPolicy({ steps: [step, { ...step, afterSeconds: 90 }] });
  const sent = await send('@cat fire');
  clock.now += 60_000;
  await Promise.all([chat, other].map((node) => node.escalations.begin(sent)));
  expect(await other.escalations.list()).toMatchObject([{ begun: [{ kind: 'first' }, { step: 1 }] }]);
  clock.now += 30_000;
  const [{ content }] = await Promise.all([
    chat.urgent.acknowledge(cat, sent),
    other.escalations.begin(sent),
  ]);
  await other.escalations.finish(sent, 2);
  expect(await summary(sent)).toEqual(content);
  expect(await other.escalations.list()).toEqual([]);
  expect(await auditChanges(store)).toEqual([]);
});

it('expires after the last repeat, once every step is delivered, and its pointer goes later', async () => {
  const { chat, store, clock, send, setPolicy, summary } = await startUrgent();
  await setPolicy({ steps: [{ ...step, afterSeconds: 86_400 }] });
  const sent = await send('@dan fire');
  const last = urgentLimits.maxRepeats + 2;
  for (let i = 0; i < last + 3; i += 1) {
    clock.now = (await chat.escalations.begin(sent))?.dueTime ?? clock.now;
    await chat.escalations.dropIdlePointers();
  }
  expect(await chat.escalations.list()).toMatchObject([{ begun: [{ kind: 'repeat' }, { number: last }] }]);
  await chat.escalations.finish(sent, last);
  await chat.escalations.begin(sent);
  expect(await summary(sent)).toMatchObject({ state: 'expired', stepsBegun: 1 });
  for (const count of [1, 0]) {
    await chat.escalations.dropIdlePointers();
    expect(await store.count(tables.escalationPointer.range())).toBe(count);
    clock.now += hour;
  }
});

it('the rate holds across nodes, and a repeated send neither counts nor opens anything', async () => {
  const { chat, store, clock, ben, cat, id, send, setPolicy } = await startUrgent({
    writers: new WriterLink().options,
  });
  const link = new WriterLink();
  const other = (await startChat({ store, clock, isMyTurn, writers: link.options })).chat;
  await link.connect(chat);
  const repeat = () => new ThreadCalls(other, ben, id).send('fire', { content: any, clientMessageId: 'a' });
  const ended = await other.urgent.acknowledge(cat, await repeat());
  expect(await repeat()).toEqual(ended);
  for (let i = 1; i < urgentLimits.sendsPerHour; i += 1) await send('fire');
  await expectRefusal(send('fire'), 'URGENT_RATE_EXCEEDED');
  clock.now += hour;
  await send('fire');
  await setPolicy({ senders: 'nobody' });
  expect(await repeat()).toEqual(ended);
  expect(await chat.escalations.list()).toHaveLength(urgentLimits.sendsPerHour);
});

it('concurrent sends do not exceed the limit of a conversation', async () => {
  const { chat, clock, ann, ben, cat, send } = await startUrgent();
  for (let i = 1; i < urgentLimits.maxOpen; i += 1) {
    clock.now += hour / 10;
    await send('fire');
  }
  await Promise.allSettled([ann, ben, cat].map((one) => send('fire', {}, one)));
  expect(await chat.escalations.list()).toHaveLength(urgentLimits.maxOpen);
  await expectRefusal(send('fire', { clientMessageId: 'a' }), 'URGENT_OPEN_TOO_MANY');
  expect((await send('fire', { clientMessageId: 'a', content: undefined })).content).toBeUndefined();
});

it('a blocker is not notified, and the sender cannot tell', async () => {
  const { chat, ben, cat, send, notified } = await startUrgent();
  const direct = { target: { username: 'cat' } };
  const before = await send('fire', direct);
  expect(await notified(before)).toBe('cat');
  await chat.urgent.acknowledge(cat, before);
  await chat.blocks.block(cat, 'ben');
  for (const sent of [await send('fire', direct), await send('@cat fire')]) {
    await expect.poll(() => notified(sent)).toBe('');
    expect((await chat.urgent.get(ben, sent)).recipients).toMatchObject([{ username: 'cat' }]);
  }
  expect(await chat.urgent.listPending(cat)).toEqual([]);
});

it.each(['cancel', 'message', 'group', 'account', 'archive'] as const)('stops: %s', async (way) => {
  const { chat, store, ann, ben, cat, id, send, notified } = await startUrgent();
  const sent = await send('fire');
  await {
    cancel: () => chat.urgent.cancel(ann, sent),
    message: () => chat.messages.delete(ann, { conversationId: id, seqs: [sent.seq], forEveryone: true }),
    group: () => chat.groups.delete(ann, id),
    account: () => chat.accounts.delete(ben, { password }),
    archive: () => chat.groupAdministration.setReadOnly(operator, { handle: 'ops' }, true),
  }[way]();
  expect(await notified(sent)).toBeUndefined();
  expect(await chat.urgent.listPending(cat)).toEqual([]);
  expect(await chat.escalations.begin(sent)).toBeUndefined();
  expect(await auditChanges(store)).toEqual([]);
});

it('a silenced reader of announcements acknowledges a packed message in a full store', async () => {
  const { chat, store, clock, ann, cat, id, send } = await startUrgent(packing(new MemoryContents()));
  const sent = await send('fire');
  await chat.groups.update(ann, { conversationId: id, posting: 'moderators' });
  await sendMany(chat, [ann], id, 200);
  await chat.packer.survey();
  expect(await inStore(store, id)).toBeLessThan(200);
  const commit = store.commit.bind(store);
  store.commit = (one) =>
    one.reserve ? commit(one) : Promise.reject(new StoreError('OUT_OF_SPACE', 'full'));
  clock.now += hour;
  expect(await chat.escalations.begin(sent)).toMatchObject({ begun: [{ kind: 'repeat' }] });
  const label = { attempt: 2, stage: 'repeat', step: 0, time: clock.now } as const;
  await chat.escalations.record(sent, [{ ...label, recipient: 3, method: 'push', result: 'accepted' }]);
  const { content } = await chat.urgent.acknowledge({ ...cat, silenced: true }, sent);
  expect(content).toMatchObject({ state: 'acknowledged', endedBy: 'cat' });
  expect((await chat.urgent.timeline(cat, sent, { pageSize: 0, pageToken: '' })).entries).toHaveLength(1);
});
