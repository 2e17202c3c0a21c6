// What happens around a page must not end it or hold it up unnoticed (G14, G16).
import { expect, it, onTestFinished, vi } from 'vitest';
import { ReopeningTimers } from '../../src/features/paging/escalation/reopening-timers.js';
import { operator } from '../testkit/domain/admin.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { password } from '../testkit/domain/test-chat.js';
import { hour, startUrgent, step } from '../testkit/domain/urgent-group.js';

it.each([
  ['the channel is archived', 'ann,ben,olga'],
  ["the sender's account is deleted", 'ann,olga'],
])('tells the owners that pages have stopped because %s', async (cause, expected) => {
  const { chat, ben, cat, people, send, addPhone, settle } = await startPaging();
  await addPhone('cat');
  await send('@cat ringing');
  await chat.urgent.snooze(cat, { ...(await send('@cat snoozed')), requestId: 'r' }, 60);
  await settle();
  if (cause.includes('archived'))
    await chat.groupAdministration.setReadOnly(operator, { handle: 'ops' }, true);
  else await chat.accounts.delete(ben, { password });
  await settle(120);
  for (const name of expected.split(',') as (keyof typeof people)[])
    await expect
      .poll(async () => (await chat.notices.list(people[name])).map(({ kind }) => kind).sort())
      .toEqual(['page-stalled', 'page-unresolved']);
});

it("tells only the sender when a direct page stops because the recipient's account is deleted", async () => {
  const { chat, ben, cat, people, send, addPhone, settle } = await startPaging();
  await addPhone('cat');
  await send('fire', { target: { username: 'cat' } });
  await settle();
  await chat.accounts.delete(cat, { password });
  await settle(120);
  expect(await chat.notices.list(ben)).toMatchObject([{ kind: 'page-stalled' }]);
  expect(await chat.notices.list(people.olga)).toEqual([]);
});

it('keeps a ringing or snoozed message beyond its retention, until it has ended', async () => {
  const retention = { maxMessages: 1, first: 1, interval: 5 };
  const { chat, ben, cat, id, send } = await startUrgent({ retention, isMyTurn: () => true });
  const ringing = await send('ringing');
  await expect.poll(async () => (await chat.urgent.get(ben, ringing)).urgent.state).toBe('open');
  const snoozed = await send('snoozed');
  await chat.urgent.snooze(cat, { ...snoozed, requestId: 'r' }, 3_600);
  const plain = await send('plain', { content: undefined });
  await send('last', { content: undefined });
  const seqs = [ringing.seq, snoozed.seq, plain.seq];
  const deleted = async () =>
    (await chat.changes.get(ben, { conversationId: id, seqs })).map((one) => one.deleted);
  await expect.poll(deleted).toEqual([false, false, true]);
  await chat.urgent.acknowledge(cat, ringing);
  await chat.urgent.resolve(cat, snoozed);
  await expect.poll(deleted).toEqual([true, true, true]);
});

it('goes on with repeats, steps and rounds after the clock is set back', async () => {
  const { chat, clock, outside, send, setPolicy, addPhone, settle } = await startPaging();
  await addPhone('cat');
  await addPhone('dan');
  const steps = [
    { ...step, afterSeconds: 0, people: ['cat'] },
    { ...step, afterSeconds: 200 },
  ];
  await setPolicy({ repeatSeconds: 120, steps, repeats: 1, repeatAfterSeconds: 60 });
  const pagedAfter = async (seconds: number) => {
    await settle(seconds);
    return outside.notified.splice(0).sort().join();
  };
  const setBack = async (wait: number) => {
    clock.now -= 2 * hour;
    await expect.poll(async () => (await chat.escalations.list())[0]?.dueTime).toBe(clock.now + wait * 1_000);
  };
  await send('fire');
  expect(await pagedAfter(0)).toBe('push cat');
  await setBack(120);
  expect(await pagedAfter(120)).toBe('push cat');
  expect(await pagedAfter(79)).toBe('');
  expect(await pagedAfter(1)).toBe('push cat,push dan');
  await setBack(60);
  expect(await pagedAfter(60)).toBe('push cat');
  expect(await pagedAfter(120)).toBe('push cat');
  expect(await pagedAfter(80)).toBe('push cat,push dan');
});

it("doesn't hold back a delayed contact method after the clock is set back", async () => {
  const providers = new FakeProviders();
  const { chat, clock, cat, send, settle } = await startPaging({ paging: providers });
  for (const [kind, delaySeconds] of [['sms', 0] as const, ['voice', 90] as const]) {
    const id = await chat.contactMethods.add(cat, { kind, address: '+15550100123', delaySeconds });
    await chat.contactMethods.verify(cat, id, providers.lastCode);
  }
  await send('@cat fire');
  await settle();
  clock.now -= hour / 2;
  chat.contactPager.review(() => true);
  await expect.poll(() => providers.pages.map(({ kind }) => kind)).toEqual(['sms', 'voice']);
});

it.each([false, true])(
  'tells the owners once when a channel is deleted with its pages (held: %s)',
  async (held) => {
    const { chat, ann, ben, cat, id, people, outside, send, addPhone, settle } = await startPaging();
    await addPhone('cat');
    await addPhone('olga');
    await send('@cat ringing');
    await chat.urgent.snooze(cat, { ...(await send('@cat snoozed')), requestId: 'r' }, 60);
    await chat.urgent.resolve(cat, await send('@cat resolved'));
    await settle();
    if (held) await chat.holds.begin(operator, { conversationId: id });
    await chat.groups.delete(ann, id);
    for (const one of [ann, ben, people.olga])
      expect((await chat.notices.list(one)).map(({ kind, count }) => `${kind} ${count}`).sort()).toEqual([
        'page-stalled 1',
        'page-unresolved 1',
      ]);
    await expect.poll(() => outside.notices).toContain('page-stalled olga');
    if (!held) return;
    await chat.administration.setRole(operator, { username: 'dan', role: 'owner' });
    await chat.holds.end(operator, { conversationId: id });
    expect(await chat.notices.list(people.dan)).toEqual([]);
  },
);

it.each([
  ['leaves', ['cat']],
  ['is disabled', ['cat']],
  ['leaves', ['cat', 'ann']],
])('goes on at once if the only person who was reached %s (step of %s)', async (cause, first) => {
  const { chat, cat, id, outside, send, setPolicy, addPhone, settle } = await startPaging();
  await addPhone('cat');
  await addPhone('dan');
  const steps = [
    { ...step, afterSeconds: 0, people: first },
    { ...step, afterSeconds: 600 },
  ];
  await setPolicy({ repeatSeconds: 120, steps });
  await send('fire');
  await settle();
  expect(outside.notified.splice(0)).toEqual(['push cat']);
  if (cause === 'leaves') await chat.groups.leave(cat, id);
  else await chat.administration.disable(operator, { username: 'cat' });
  await expect.poll(() => outside.notified).toEqual(['push dan']);
});

it('waits for the next step if somebody else who was reached stays', async () => {
  const { chat, cat, id, outside, send, setPolicy, addPhone, settle } = await startPaging();
  for (const name of ['ann', 'cat', 'dan'] as const) await addPhone(name);
  const steps = [
    { ...step, afterSeconds: 0, people: ['cat', 'ann'] },
    { ...step, afterSeconds: 600 },
  ];
  await setPolicy({ repeatSeconds: 120, steps });
  await send('fire');
  await settle();
  const judge = vi.spyOn(chat.escalations, 'judge');
  await chat.groups.leave(cat, id);
  await expect.poll(() => judge.mock.settledResults.length).toBeGreaterThan(0);
  await settle(120);
  expect(outside.notified.sort()).toEqual(['push ann', 'push ann', 'push cat']);
});

it('repeats a page after the clock is set back, long before the first step', async () => {
  const { chat, clock, send, setPolicy, addPhone, settle } = await startPaging();
  await addPhone('cat');
  await setPolicy({ repeatSeconds: 120, steps: [{ ...step, afterSeconds: 1_800 }] });
  await send('@cat fire');
  await settle();
  clock.now -= hour / 4;
  await expect.poll(async () => (await chat.escalations.list())[0]?.dueTime).toBe(clock.now + 120_000);
});

it("doesn't lengthen a snooze after the clock is set back", async () => {
  const monotonic = { now: 0 };
  const { chat, clock, ben, cat, send, addPhone, settle } = await startPaging({
    context: { elapsed: () => monotonic.now },
  });
  await addPhone('cat');
  const [short, long, marker] = [await send('@cat short'), await send('@cat long'), await send('@cat now')];
  const stateOf = async (target: typeof short) => (await chat.urgent.get(ben, target)).urgent.state;
  await chat.urgent.snooze(cat, { ...short, requestId: 'r' }, 600);
  await chat.urgent.snooze(cat, { ...long, requestId: 'r' }, 900);
  // The job has seen all snoozes once the last one has ended.
  await chat.urgent.snooze(cat, { ...marker, requestId: 'r' }, 60);
  monotonic.now += 60_000;
  await settle(60);
  await expect.poll(async () => stateOf(marker)).toBe('open');
  clock.now -= hour / 2;
  monotonic.now += 600_000;
  await expect.poll(async () => stateOf(short)).toBe('open');
  expect(await stateOf(long)).toBe('acknowledged');
});

it("doesn't lengthen a snooze if the clock is set back before this node leads", async () => {
  const node = { elapsed: 0, leads: false };
  const take = vi.spyOn(ReopeningTimers.prototype, 'take');
  onTestFinished(() => take.mockRestore());
  const { chat, clock, ben, cat, send } = await startPaging({
    leads: () => node.leads,
    context: { elapsed: () => node.elapsed },
  });
  const [short, long] = [await send('@cat short'), await send('@cat long')];
  const stateOf = async (target: typeof short) => (await chat.urgent.get(ben, target)).urgent.state;
  await chat.urgent.snooze(cat, { ...short, requestId: 'r' }, 600);
  await chat.urgent.snooze(cat, { ...long, requestId: 'r' }, 900);
  await expect.poll(() => take.mock.calls.length).toBe(2);
  // Ten minutes pass, and the clock is set back by five.
  node.elapsed += 600_000;
  clock.now += 300_000;
  node.leads = true;
  await expect.poll(async () => stateOf(short)).toBe('open');
  expect(await stateOf(long)).toBe('acknowledged');
});

it('ends a snooze after a restart if the clock was set back to before its start', async () => {
  const { chat, clock, ben, cat, send, startNode } = await startPaging({ leads: () => false });
  const [before, after] = [await send('@cat before'), await send('@cat after')];
  const stateOf = async (target: typeof before) => (await chat.urgent.get(ben, target)).urgent.state;
  await chat.urgent.snooze(cat, { ...before, requestId: 'r' }, 600);
  clock.now -= hour / 2;
  await chat.urgent.snooze(cat, { ...after, requestId: 'r' }, 600);
  await startNode(() => true);
  await expect.poll(async () => stateOf(before)).toBe('open');
  expect(await stateOf(after)).toBe('acknowledged');
});

it("doesn't hold back a repeated call after the clock is set back", async () => {
  const providers = new FakeProviders();
  const { chat, clock, cat, send, settle } = await startPaging({ paging: providers });
  const id = await chat.contactMethods.add(cat, { kind: 'voice', address: '+15550100123', delaySeconds: 0 });
  await chat.contactMethods.verify(cat, id, providers.lastCode);
  await send('@cat fire');
  await settle();
  clock.now -= hour / 2;
  chat.contactPager.review(() => true);
  await expect.poll(() => providers.pages.map(({ kind }) => kind)).toEqual(['voice', 'voice']);
});

it('tells of a stopped page even if an earlier notice about the page was dismissed', async () => {
  const { chat, ben, send, setPolicy, addPhone, settle } = await startPaging();
  await addPhone('cat');
  await setPolicy({ repeatSeconds: 120, steps: [{ ...step, afterSeconds: 60 }] });
  await send('@cat fire');
  await settle();
  await settle(60);
  const notices = await chat.notices.list(ben);
  expect(notices).toMatchObject([{ kind: 'page-stalled' }]);
  await chat.notices.dismiss(
    ben,
    notices.map(({ id }) => id),
  );
  await chat.groupAdministration.setReadOnly(operator, { handle: 'ops' }, true);
  await settle(120);
  expect(await chat.notices.list(ben)).toMatchObject([{ kind: 'page-stalled' }]);
});
