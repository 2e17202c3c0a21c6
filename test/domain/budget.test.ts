import { expect, it, onTestFinished, vi } from 'vitest';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { Budget } from '../../src/features/paging/contact-methods/budget.js';
import { contactTables } from '../../src/features/paging/contact-methods/tables.js';
import type { ContactKind } from '../../src/model/content/urgent-timeline.js';
import { pagingConditions } from '../../src/operations/health/paging-conditions.js';
import { operator } from '../testkit/domain/admin.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { startPaging } from '../testkit/domain/paging-world.js';

/** Cat has a method of each of these kinds. */
async function world(...kinds: ContactKind[]) {
  const providers = new FakeProviders();
  const all = await startPaging({ paging: providers });
  const { chat, store, cat, send, settle } = all;
  await chat.pagingAdmin.update(operator, { withText: true });
  await all.setPolicy({ repeatSeconds: 120 });
  for (const kind of kinds) {
    const id = await chat.contactMethods.add(cat, { kind, address: kind === 'ntfy' ? '' : '+15550100123' });
    await chat.contactMethods.verify(cat, id, providers.lastCode);
  }
  const page = async (...words: Parameters<typeof send>) => {
    const sent = await send(...words);
    await settle();
    return sent;
  };
  const texts = () => providers.pages.map(({ text }) => text);
  const states = async () =>
    (await readRows(store, contactTables.ladder.range()))
      .flatMap(({ record }) => record.rungs.map(({ state }) => state))
      .join();
  const conditions = () => pagingConditions(chat.providerHealth.current).map(({ id }) => id);
  return { ...all, providers, page, texts, states, conditions };
}

it("combines a storm's texts, and quotes the colleague's message among them", async () => {
  const { clock, addBot, page, texts, states, timeline } = await world('sms');
  const { bot } = await addBot();
  for (let n = 0; n < 11; n += 1) await page(`@cat host ${n} is down`, {}, bot);
  const urgent = await page('@cat the building is on fire');
  expect(texts()).toHaveLength(5);
  clock.now += 28_500;
  await expect.poll(states).toMatch(/^(?:accepted,?){12}$/);
  expect(texts().slice(5)).toEqual([
    expect.stringMatching(/^Holdfast: 7 pages are waiting for you\. .*on fire/),
  ]);
  expect(await timeline(urgent)).toEqual(
    expect.arrayContaining(['send: cat sms queued', 'send: cat sms accepted']),
  );
  expect(await timeline(urgent)).not.toContain('send: reachedNobody');
});

it('moves on from a page that waits for over a minute, still sends it, and keeps to the limit', async () => {
  const { chat, clock, page, texts, timeline } = await world('sms');
  await chat.pagingAdmin.update(operator, { smsBurst: 2 });
  await page('@cat one');
  expect(await timeline(await page('@cat two'))).toContain('send: reachedNobody');
  clock.now += 300_000;
  await expect.poll(texts).toHaveLength(2);
  clock.now += 300_000;
  expect(await timeline(await page('@cat three'))).toContain('send: cat sms limited');
  clock.now += 300_000;
  await expect.poll(() => texts().at(2)).toContain('three');
});

it("doesn't let held pages wait for each other's timeouts while the provider hangs", async () => {
  const { clock, providers, page } = await world('sms');
  for (let n = 0; n < 9; n += 1) await page(`@cat fire ${n}`);
  let release = () => undefined as unknown;
  const hanging = new Promise<void>((resolve) => (release = resolve));
  onTestFinished(() => void release());
  const spend = vi.spyOn(Budget.prototype, 'spend');
  onTestFinished(() => spend.mockRestore());
  const timeOut = async () => {
    if (send.mock.calls.length > 1) await hanging;
    clock.now += 10_000;
    return { status: 'temporary', cause: 'timed out' } as const;
  };
  const send = vi.spyOn(providers, 'send').mockImplementation(timeOut);
  clock.now += 30_000;
  await expect.poll(() => spend.mock.calls.length).toBeGreaterThanOrEqual(4);
});

it('tells every page of a combined text that it was not delivered', async () => {
  const { clock, providers, page, states } = await world('sms');
  for (let n = 0; n < 7; n += 1) await page(`@cat fire ${n}`);
  clock.now += 30_000;
  await expect.poll(states).toMatch(/^(?:accepted,?){7}$/);
  providers.states.set('sms', { status: 'unanswered' });
  await expect.poll(async () => ((clock.now += 1_000), states())).toMatch(/^(?:noAnswer,?){7}$/);
});

it('combines calls, and lets the call ring on when one of its pages ends', async () => {
  const { chat, clock, ben, providers, page, texts, states } = await world('voice');
  await chat.pagingAdmin.update(operator, { callBurst: 2 });
  const first = await page('@cat one');
  const [second, third] = [await page('@cat two'), await page('@cat three')];
  await chat.urgent.cancel(ben, first);
  await expect.poll(() => providers.canceled).toHaveLength(1);
  clock.now += 300_000;
  await expect.poll(states).toBe('accepted,accepted');
  expect(texts().slice(1)).toEqual([expect.stringContaining('2 pages are waiting')]);
  await chat.urgent.cancel(ben, second);
  await expect.poll(states).toBe('accepted');
  expect(providers.canceled).toHaveLength(1);
  await chat.urgent.cancel(ben, third);
  await expect.poll(() => providers.canceled).toHaveLength(2);
});

it("keeps the end of a provider's quota for new pages, and tells admins until it is renewed", async () => {
  const { chat, clock, cat, providers, page, settle, texts, timeline, conditions } = await world('ntfy');
  providers.quotas.set('ntfy', { left: 6, most: 250 });
  const first = await page('@cat one');
  await expect.poll(conditions).toEqual(['PAGING_BUDGET_LOW']);
  await settle(120);
  expect(await timeline(first)).toContain('repeat: cat ntfy limited');
  await chat.urgent.acknowledge(cat, first);
  await chat.urgent.acknowledge(cat, await page('@cat two'));
  expect([texts().length, providers.canceled]).toEqual([2, []]);
  providers.quotas.set('ntfy', { left: 250, most: 250 });
  clock.now += 60_000;
  await expect.poll(conditions).toEqual([]);
  await expect.poll(() => providers.canceled).toEqual(['ntfy', 'ntfy']);
});

it.each([
  ['monitor-unpaged', 1],
  ['page-unanswered', 0],
] as const)('at the end of a quota, the notice %s sends %i notifications', async (kind, count) => {
  const { chat, id, cat, providers, texts } = await world('ntfy');
  providers.quotas.set('ntfy', { left: 6, most: 250 });
  const spend = vi.spyOn(Budget.prototype, 'spend');
  onTestFinished(() => spend.mockRestore());
  await chat.notices.tell([cat.accountId], { kind, conversationId: id, id: 'one' });
  await expect.poll(() => spend.mock.settledResults.map(({ type }) => type)).toContain('fulfilled');
  await expect.poll(texts).toHaveLength(count);
});

it("warns before the workspace's limit is reached", async () => {
  const { chat, page, conditions } = await world('sms');
  await chat.pagingAdmin.update(operator, { workspaceSmsPerDay: 3 });
  for (const text of ['@cat one', '@cat two']) await page(text);
  await expect.poll(conditions).toEqual(['PAGING_BUDGET_LOW']);
  await page('@cat three');
  await expect.poll(conditions).toEqual(['PAGING_LIMIT_REACHED']);
});

it("sends no test while a provider's 429 lasts", async () => {
  const { chat, cat, providers, page } = await world('sms');
  providers.failures.set('sms', { status: 'temporary', cause: '429', isThrottled: true, retryAfter: 20_000 });
  await page('@cat fire');
  const [{ id } = expect.fail()] = (await chat.contactMethods.get(cat)).methods;
  await chat.contactMethods.test(cat, id);
  expect((await chat.contactMethods.get(cat)).methods[0]?.lastTest?.result).toBe('limited');
});

it('clears each notification once, although a report changes the ladder meanwhile', async () => {
  const { chat, ben, providers, page, states } = await world('ntfy', 'sms');
  const pages = [];
  for (let n = 0; n < 4; n += 1) pages.push(await page(`@cat fire ${n}`));
  const reports = providers.pages.flatMap(({ kind, token = '' }) => (kind === 'sms' ? token : []));
  const cancel = vi.spyOn(providers, 'cancel').mockImplementation(async () => {
    for (const token of reports) await chat.pagingCallbacks.stateChanged(token, { status: 'delivered' });
    return true;
  });
  await Promise.all(pages.map(async (one) => chat.urgent.cancel(ben, one)));
  await expect.poll(states).toBe('');
  expect(cancel).toHaveBeenCalledTimes(4);
});
