import { expect, it, vi } from 'vitest';
import { transact } from '../../src/chat/store-access/transaction.js';
import { tables } from '../../src/chat/tables/tables.js';
import { NoticePages } from '../../src/features/paging/contact-methods/notice-pages.js';
import { contactTables } from '../../src/features/paging/contact-methods/tables.js';
import type { ContactKind } from '../../src/model/content/urgent-timeline.js';
import type { UrgentTarget } from '../../src/model/content/urgent.js';
import { pagingConditions } from '../../src/operations/health/paging-conditions.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { deliver } from '../testkit/domain/outbox.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { hour, step } from '../testkit/domain/urgent-group.js';
import { momentOf } from '../testkit/models/pack-twins.js';

const phones = { cat: '+15550100123', dan: '+15550100456' };
type Name = keyof typeof phones;

const once = (target: UrgentTarget) => ({ ...target, requestId: 'r' });

async function world(leads = (): boolean => true) {
  const providers = new FakeProviders();
  const all = await startPaging({ leads, paging: providers });
  const { chat, store, people } = all;
  const add = async (name: Name, kind: ContactKind, delaySeconds = 0) => {
    const address = { ntfy: '', pushover: name.repeat(10), sms: phones[name], voice: phones[name] }[kind];
    const id = await chat.contactMethods.add(people[name], { kind, address, delaySeconds });
    await chat.contactMethods.verify(people[name], id, providers.lastCode);
  };
  const paged = () => providers.pages.map(({ kind }) => kind).join();
  const last = (kind: ContactKind) => providers.pages.findLast((one) => one.kind === kind);
  const token = (kind: ContactKind) => last(kind)?.token ?? '';
  const reply = async (text = '') => chat.pagingCallbacks.smsReceived(phones.cat, text.replace(/\D/g, ''));
  const ladders = async () => store.count(contactTables.ladder.range());
  return { ...all, providers, add, paged, last, token, reply, ladders };
}

it("starts the methods over after a snooze, and takes the earlier text's code", async () => {
  const { chat, clock, cat, add, send, settle, paged, last, reply, ladders, summary } = await world();
  await add('cat', 'sms');
  await add('cat', 'voice', 90);
  const sent = await send('@cat fire');
  await settle();
  const old = last('sms')?.prompt;
  await chat.urgent.snooze(cat, once(sent), 4 * 86_400);
  await expect.poll(ladders).toBe(0);
  clock.now += 96 * hour;
  await expect.poll(paged).toBe('sms,sms');
  await settle(90);
  await expect.poll(paged).toBe('sms,sms,voice');
  expect(await reply(old)).toContain('Acknowledged');
  expect(await summary(sent)).toMatchObject({ state: 'acknowledged', endedBy: 'cat' });
});

it("a hand-over stops the repeats, ignores old codes, and goes on if the target doesn't answer", async () => {
  const all = await world();
  const { chat, clock, cat, providers, outside, add, send, settle, paged, token, summary } = all;
  await add('cat', 'pushover');
  await add('cat', 'sms');
  await add('dan', 'voice');
  await all.addPhone('ann');
  const first = { ...step, afterSeconds: 0, people: ['cat'] };
  await all.setPolicy({ steps: [first, { ...step, afterSeconds: 900, people: ['ann'] }] });
  const sent = await send('fire');
  await settle();
  clock.now += 1_000;
  await chat.urgent.handOver(cat, once(sent), 'dan');
  await settle();
  await expect.poll(() => providers.canceled).toEqual(['pushover']);
  expect(paged().split(',').sort()).toEqual(['pushover', 'sms', 'voice']);
  expect(await all.reply(all.last('sms')?.prompt)).toContain('no longer needs');
  await chat.pagingCallbacks.acknowledged(token('pushover'), 'pushover');
  expect([(await summary(sent)).state, outside.notified]).toEqual(['open', []]);
  await chat.pagingCallbacks.stateChanged(token('voice'), { status: 'unanswered' });
  await expect.poll(() => outside.notified).toEqual(['push ann']);
  expect(await all.timeline(sent)).toContain('again: reachedNobody');
});

it('starts the methods of somebody who comes on call, with their own delays', async () => {
  const { store, cat, dan, add, send, settle, paged } = await world();
  await add('cat', 'pushover');
  await add('dan', 'sms');
  await add('dan', 'voice', 60);
  const putOnCall = async ({ accountId }: typeof cat) =>
    transact(store, (tx) => {
      const layers = [[[accountId], '2020-01-06T00:00', 24, []]] as const;
      const record = { name: 'primary', timeZone: 'UTC', layers, ownerIds: [], version: 1, lastOverride: 0 };
      tx.put(tables.schedule.at('primary'), record);
    });
  await putOnCall(cat);
  await send('@primary fire');
  await settle();
  await putOnCall(dan);
  await settle(120);
  expect(paged()).toBe('pushover,sms');
  await settle(60);
  await expect.poll(paged).toBe('pushover,sms,voice');
});

it("goes on when the outgoing person's call fails after a handoff to somebody without a phone", async () => {
  const all = await world();
  const { chat, clock, store, cat, dan, outside, add, send, settle, paged, token } = all;
  await add('cat', 'voice');
  await all.addPhone('ann');
  const handoff = Math.ceil(clock.now / 60_000) * 60_000 + 60_000;
  const from = (time: number, { accountId }: typeof cat) =>
    [[accountId], new Date(time).toISOString().slice(0, 16), 24, []] as const;
  const layers = [from(handoff - hour, cat), from(handoff, dan)];
  const record = { name: 'primary', timeZone: 'UTC', layers, ownerIds: [], version: 1, lastOverride: 0 };
  await transact(store, (tx) => tx.put(tables.schedule.at('primary'), record));
  const first = { ...step, afterSeconds: 0, teams: ['primary'] };
  await all.setPolicy({
    repeatSeconds: 3_600,
    steps: [first, { ...step, afterSeconds: 900, people: ['ann'] }],
  });
  clock.now = handoff - 20_000;
  await send('fire');
  await settle();
  await settle(30);
  expect([paged(), outside.notified]).toEqual(['voice', []]);
  await chat.pagingCallbacks.stateChanged(token('voice'), { status: 'unanswered' });
  await expect.poll(() => outside.notified).toEqual(['push ann']);
});

it('makes the call of a leader that died just before it, 15 seconds later', async () => {
  let leads = true;
  const { chat, clock, providers, add, send, paged, startNode } = await world(() => leads);
  await add('cat', 'voice');
  const dying = vi.spyOn(providers, 'send').mockImplementationOnce(() => {
    leads = false;
    // Neither the send nor its result survives.
    return Promise.reject(new Error('dead'));
  });
  await send('@cat fire');
  await expect.poll(() => dying.mock.calls.length).toBe(1);
  await chat.close();
  await startNode(() => true);
  clock.now += 15_000;
  await expect.poll(paged).toBe('voice');
});

it('pages again after a restore', async () => {
  const { store, clock, providers, cat, add, send, settle, paged, token } = await world();
  await add('cat', 'voice');
  const sent = await send('@cat fire');
  await settle();
  const copy = await openStore();
  await restoreText(copy, await backupText(momentOf(store)));
  const restored = new FakeProviders();
  const later = { now: clock.now + 120_000 };
  const { chat } = await startChat({ store: copy, clock: later, paging: restored, isMyTurn: () => true });
  await expect.poll(() => restored.pages).toMatchObject([{ kind: 'voice', address: phones.cat }]);
  // The key that signed the earlier call's token is in no backup.
  expect((await chat.pagingCallbacks.keyPressed(token('voice'), '1')).text).toContain('Open Holdfast');
  await chat.pagingCallbacks.keyPressed(restored.pages[0]?.token ?? '', '1');
  expect((await chat.urgent.get(cat, sent)).urgent.state).toBe('acknowledged');
  expect([paged(), providers.canceled]).toEqual(['voice', []]);
});

it.each([
  [true, 'noAnswer'],
  [false, 'delivered'],
])('a call that ends without a key (callbacks: %s) is %s', async (callsBack, result) => {
  const { chat, providers, add, send, settle, paged, token, timeline } = await world();
  vi.spyOn(providers, 'callsBack').mockReturnValue(callsBack);
  await add('cat', 'voice');
  await add('cat', 'sms', 600);
  const sent = await send('@cat fire');
  await settle();
  await chat.pagingCallbacks.stateChanged(token('voice'), { status: 'delivered' });
  expect(await timeline(sent)).toContain(`send: cat voice ${result}`);
  await expect.poll(paged).toBe(callsBack ? 'voice,sms' : 'voice');
});

it('records an acknowledgment after the end, but an old drill answers no new one', async () => {
  const { chat, clock, cat, dan, add, send, settle, token, paged, ladders } = await world();
  await add('cat', 'ntfy');
  const sent = await send('@cat @dan fire');
  await settle();
  await chat.urgent.acknowledge(dan, sent);
  await expect.poll(ladders).toBe(0);
  await chat.pagingCallbacks.acknowledged(token('ntfy'), 'ntfy');
  expect(await chat.urgent.get(cat, sent)).toMatchObject({
    urgent: { endedBy: 'dan', acknowledgedCount: 2 },
  });
  const drill = async (id: string, pages: string) => {
    await chat.drills.admin.start(operator, id, ['cat']);
    await deliver(chat, chat.drills.sender);
    await expect.poll(paged).toBe(pages);
    return token('ntfy');
  };
  const old = await drill('one', 'ntfy,ntfy');
  clock.now += 10 * 24 * hour;
  await drill('two', 'ntfy,ntfy,ntfy');
  await chat.pagingCallbacks.acknowledged(old, 'ntfy');
  expect((await chat.drills.admin.results(operator, 'two')).results[0]?.answerTime).toBeNull();
});

it('tells admins when Twilio accepts texts but delivers none', async () => {
  const { chat, add, addPhone, send, settle, token } = await world();
  await add('cat', 'sms');
  await addPhone('cat');
  const conditions = () => pagingConditions(chat.providerHealth.current).map(({ id }) => id);
  for (const text of ['@cat fire', '@cat smoke']) {
    await send(text);
    await settle();
    await chat.pagingCallbacks.stateChanged(token('sms'), { status: 'temporary', cause: 'carrier error' });
  }
  await expect.poll(conditions).toEqual(['PAGING_FAILING']);
  await chat.pagingCallbacks.stateChanged(token('sms'), { status: 'delivered' });
  await expect.poll(conditions).toEqual([]);
});

it("doesn't count a notice that the provider has failed to send", async () => {
  const { chat, cat, providers, add, send, settle } = await world();
  await add('cat', 'sms');
  providers.failures.set('sms', { status: 'temporary', cause: 'down' });
  const page = vi.spyOn(NoticePages.prototype, 'page');
  await send('@dan fire', {}, cat);
  await settle();
  await expect.poll(() => page.mock.settledResults.map(({ type }) => type)).toContain('fulfilled');
  page.mockRestore();
  const counts = async () => (await chat.providerHealth.status()).providers.map((one) => one.sentCount);
  await expect.poll(counts).toEqual([0, 0, 0, 0]);
});

it("cancels Pushover's repeats of a page whose receipt was never stored", async () => {
  const { chat, cat, providers, add, send, settle, ladders } = await world();
  await add('cat', 'pushover');
  const tried = vi.spyOn(providers, 'send');
  providers.failures.set('pushover', { status: 'temporary', cause: 'timed out' });
  const sent = await send('@cat fire');
  await settle();
  await chat.urgent.acknowledge(cat, sent);
  await expect.poll(ladders).toBe(0);
  expect(providers.canceledTags).toEqual([tried.mock.calls[0]?.[0].tag]);
});

it("doesn't count an ended page as waiting while its provider can't be told", async () => {
  const { chat, clock, cat, providers, add, send, settle, paged, last } = await world();
  await add('cat', 'voice');
  const canceled = vi.spyOn(providers, 'cancel').mockResolvedValue(false);
  const sent = await send('@cat fire');
  await settle();
  await chat.urgent.acknowledge(cat, sent);
  await expect.poll(() => canceled.mock.calls.length).toBeGreaterThan(0);
  // Calls to one person are spaced out.
  clock.now += 600_000;
  await send('@cat flood');
  await expect.poll(paged).toBe('voice,voice');
  expect(JSON.stringify(last('voice'))).not.toContain('more urgent');
});

it("cancels Pushover's repeats of an urgent notice once it is dismissed", async () => {
  const { chat, cat, providers, add, send, settle, paged, last } = await world();
  await add('cat', 'pushover');
  await send('@dan fire', {}, cat);
  await settle();
  await expect.poll(paged).toBe('pushover');
  await chat.notices.dismiss(
    cat,
    (await chat.notices.list(cat)).map(({ id }) => id),
  );
  await expect.poll(() => providers.canceledTags).toEqual([last('pushover')?.tag]);
});

it('goes on at once if the only person in a step blocks the bot', async () => {
  const { chat, cat, outside, add, addBot, addPhone, setPolicy, send, settle, paged } = await world();
  const { bot } = await addBot();
  await add('cat', 'sms');
  for (const name of ['cat', 'ann'] as const) await addPhone(name);
  await setPolicy({ steps: [{ ...step, afterSeconds: 0, people: ['cat'] }] });
  await chat.blocks.block(cat, 'alerts[bot]');
  await send('fire', {}, bot);
  await settle();
  expect([outside.notified, paged()]).toEqual([['push ann'], '']);
});
