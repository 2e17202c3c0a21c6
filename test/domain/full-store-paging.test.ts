import { expect, it } from 'vitest';
import { reserveShares } from '../../src/chat/store-access/reserve-shares.js';
import { minute, titled } from '../testkit/domain/bots.js';
import { membersOf } from '../testkit/domain/group-requests.js';
import { rule, startIntegrationWorld } from '../testkit/domain/integrations.js';
import { startMonitorWorld } from '../testkit/domain/monitors.js';
import { putOnCall } from '../testkit/domain/on-call.js';
import { startPhones } from '../testkit/domain/phone-world.js';
import { login, say } from '../testkit/domain/test-chat.js';
import { any, step } from '../testkit/domain/urgent-group.js';
import { fillable } from '../testkit/store/fillable.js';

const full = { code: 'OUT_OF_SPACE' };
const exhausted = reserveShares.page;

async function startAlerts() {
  const all = await startIntegrationWorld();
  return { ...all, fill: fillable(all.store) };
}

it.each([8, 9])('texts, escalates and takes every kind of answer (schema %i)', async (schema) => {
  const { chat, store, cat, dan, providers, send, setPolicy, expectTexts } = await startPhones({ schema });
  await setPolicy({ steps: [{ ...step, afterSeconds: 60, people: ['dan'] }] });
  const fill = fillable(store);
  fill();
  const [first, second] = [await send('@cat fire'), await send('@cat smoke')];
  fill(exhausted);
  await expect(send('@cat flood')).rejects.toMatchObject(full);
  await expectTexts(0, 'cat,cat');
  await chat.urgent.acknowledge(await login(chat, 'cat'), second);
  await expectTexts(60, 'cat,cat,dan');
  const { address = '', prompt = '' } = providers.pages.find(({ text }) => text.includes('fire')) ?? {};
  await chat.pagingCallbacks.smsReceived(address, prompt.replace(/\D/g, ''));
  expect((await chat.urgent.get(cat, first)).urgent).toMatchObject({ state: 'acknowledged', endedBy: 'cat' });
  await chat.urgent.snooze(dan, { ...first, requestId: 'r' }, 600);
  expect((await chat.urgent.resolve(cat, first)).content).toMatchObject({ state: 'resolved' });
});

it('lets the person on call join the channel, and acknowledge by a link', async () => {
  const { chat, store, ann, eve, id, send, expectTexts } = await startPhones();
  await chat.groups.update(ann, { conversationId: id, join: 'open', history: 'all' });
  await putOnCall(store, eve);
  fillable(store)();
  await expect(chat.groups.join(eve, { conversationId: id })).rejects.toMatchObject(full);
  const sent = await send('@primary fire');
  await expectTexts(0, 'eve');
  expect(await membersOf(chat, ann, id)).toContain('eve member');
  const token = await chat.acknowledgeTokens.issue(eve.accountId, (await chat.urgent.get(eve, sent)).message);
  expect(await chat.acknowledgeTokens.redeem(token)).toBe(true);
});

it('takes an urgent message beside chat that it refuses, also as the first of a conversation', async () => {
  const { chat, ann, fill } = await startAlerts();
  fill();
  const request = { target: { username: 'ben' }, text: 'fire', content: any, knownSeq: undefined };
  const urgent = async (clientMessageId: string) => chat.messages.send(ann, { ...request, clientMessageId });
  await urgent('first');
  const chatting = Array.from({ length: 20 }, async (_, turns) => {
    // Some of them share the urgent message's commit.
    for (let i = 0; i < 20 * turns; i += 1) await Promise.resolve();
    await expect(say(chat, ann, 'ben', 'hello')).rejects.toMatchObject(full);
  });
  expect(await urgent('second')).toMatchObject({ seq: 2 });
  await Promise.all(chatting);
});

it('pages for alerts and takes their recoveries, but refuses those that are only posted', async () => {
  const { chat, caller, send, post, states, texts, setRules, fill } = await startAlerts();
  await setRules([rule({ severities: ['info'], action: 'post' })]);
  fill();
  await send('trigger', 'db1');
  await chat.webhooks.post(caller, { payload: titled('[FIRING:1] db2'), requestId: 'r' });
  await send('resolve', 'db1');
  await expect(send('trigger', 'db3', { severity: 'info' })).rejects.toMatchObject(full);
  await expect(post(titled('[RESOLVED] db4'))).rejects.toMatchObject(full);
  expect(await states()).toEqual(['resolved', 'open']);
  expect(await texts()).toEqual([expect.stringContaining('🟢'), expect.stringContaining('db2')]);
});

it('refuses a source that floods first, and then all, but pages for every alert that it has accepted', async () => {
  const { chat, clock, ann, id, send, states, texts, fill } = await startAlerts();
  const { token } = await chat.integrations.create(ann, { conversationId: id, name: 'other' });
  const other = await chat.sessions.authenticate(token);
  fill();
  for (let i = 0; i < 25; i += 1) await send('trigger', `flood${i}`);
  fill(reserveShares.flood);
  await expect(send('trigger', 'more')).rejects.toMatchObject(full);
  await send('trigger', 'calm', {}, other);
  clock.now += minute;
  await send('trigger', 'more');
  fill(exhausted);
  await expect(send('trigger', 'late', {}, other)).rejects.toMatchObject(full);
  await chat.stormJob.advance();
  expect(await states()).toHaveLength(12);
  await send('resolve', 'more');
  clock.now += minute;
  await chat.stormJob.advance();
  expect((await texts()).at(-1)).toContain('Alert storm: 16 alerts, 15 still open');
});

it('ends pages and waits without room for the text of a recovery, and pages for the next outage', async () => {
  const { send, states, setRules, pass, fill } = await startAlerts();
  await setRules([rule({ severities: ['warning'], action: 'waitForRecovery', waitSeconds: 60 })]);
  await send('trigger', 'db1');
  await send('trigger', 'db2', { severity: 'warning' });
  fill(exhausted);
  for (const key of ['db1', 'db2']) await send('resolve', key);
  fill();
  await pass(minute);
  await send('trigger', 'db1');
  expect(await states()).toEqual(['resolved', 'open']);
});

it('pages again for the same text under a key, after a recovery that had no room', async () => {
  const { chat, caller, states, fill } = await startAlerts();
  const post = async (title: string) => chat.webhooks.post(caller, { payload: titled(title), key: 'db' });
  await post('[FIRING:1] db');
  fill(exhausted);
  await post('[RESOLVED] db');
  fill();
  await post('[FIRING:1] db');
  expect(await states()).toEqual(['resolved', 'open']);
});

it('keeps a healthy monitor up, and pages for a silent one as soon as there is room for a page', async () => {
  const { store, addMonitor, after } = await startMonitorWorld();
  const [healthy, silent] = [await addMonitor('healthy'), await addMonitor('silent')];
  for (const monitor of [healthy, silent]) await monitor.call();
  const fill = fillable(store);
  fill(exhausted);
  await after(50 * minute);
  await healthy.call();
  expect(await after(20 * minute)).toEqual([]);
  fill();
  expect(await after(minute)).toEqual([expect.stringMatching(/^open .*silent/)]);
  fill(exhausted);
  await silent.call();
  expect(await after(0)).toEqual([expect.stringMatching(/^resolved /)]);
});
