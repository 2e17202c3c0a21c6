import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { policyReachTables } from '../../src/features/paging/policy-reach/tables.js';
import type { EscalationStep } from '../../src/model/content/urgent.js';
import { operator } from '../testkit/domain/admin.js';
import { login, password, startChat } from '../testkit/domain/test-chat.js';
import { startChannels } from '../testkit/domain/urgent-channels.js';
import { expectRefusal, hour, isMyTurn, startUrgent, step } from '../testkit/domain/urgent-group.js';
import { storeOver } from '../testkit/store/store-over.js';

const team = { ...step, people: [], teams: ['leads'] };

/** Ann owns the channel. Dan has a phone, Cat an address, and Eve is not in the channel. */
async function start() {
  const world = await startChannels();
  const { chat, ann, cat, dan, join, addPhone, addAddress } = world;
  await addPhone(dan);
  await addAddress(cat, 'cat');
  const eve = await join('eve');
  await chat.teams.create(operator, { name: 'leads', usernames: ['dan', 'eve'] });
  /** Unless the clock moves, only the change feed makes a round check anything. */
  const warned = async (person: Caller = ann) => {
    await chat.policyWatch.round();
    return (await chat.notices.list(person)).map((notice) => notice.step);
  };
  return { ...world, eve, warned };
}

type World = Awaited<ReturnType<typeof start>>;

it('shows whom each step of an unsaved policy reaches, and whom it misses', async () => {
  const { chat, clock, ann, ben, dan, id, addHook } = await start();
  await chat.blocks.block(dan, 'ann');
  await chat.quiet.update(dan, { until: clock.now + hour, escalations: false });
  const steps = [
    { ...team, people: ['Ben', 'cat'], email: true },
    { ...step, people: ['ben', 'zoe'], teams: ['none'] },
    { ...step, people: [], hookId: await addHook() },
    { ...step, people: [], email: true },
  ];
  expect(await chat.policyPreviews.get(ann, id, steps)).toMatchObject({
    hasMailServer: true,
    steps: [
      {
        reachesNobody: false,
        push: ['dan'],
        email: ['cat'],
        quiet: ['dan'],
        absent: ['eve'],
        noDevice: ['ben', 'cat'],
        noAddress: ['ben', 'dan'],
      },
      { reachesNobody: true, noDevice: ['ben'], noAddress: [], absent: ['zoe'], emptyTeams: ['none'] },
      { reachesNobody: false, hook: 'working' },
      { reachesNobody: false },
    ],
  });
  await expectRefusal(chat.policyPreviews.get(ben, id), 'OWNERS_ONLY');
  for (const people of [['a\0'], ['a'.repeat(2_000)], Array.from({ length: 101 }, () => 'ben')])
    await expectRefusal(chat.policyPreviews.get(ann, id, [{ ...step, people }]), 'ESCALATION_POLICY_INVALID');
});

it('counts the hook of a step with names only while one of them is a member', async () => {
  const { chat, ann, dan, id, addHook, setPolicy, warned } = await start();
  await setPolicy({ steps: [{ ...team, hookId: await addHook() }] });
  await chat.push.unsubscribe(dan);
  expect(await warned()).toEqual([]);
  await chat.groups.leave(dan, id);
  expect((await chat.policyPreviews.get(ann, id)).steps).toMatchObject([{ reachesNobody: true }]);
  await expect.poll(warned).toEqual([1]);
});

it('shows a guest no team and no member of one', async () => {
  const { chat, ann, id, setPolicy } = await start();
  const guest = { ...ann, guest: true } as const;
  await setPolicy({ steps: [team] });
  await expectRefusal(chat.policyPreviews.get(guest, id, [team]), 'ESCALATION_TEAMS_DENIED');
  const reach = await chat.policyPreviews.get(guest, id);
  expect(reach.steps).toMatchObject([{ reachesNobody: false }]);
  expect(JSON.stringify(reach)).not.toMatch(/leads|dan|eve/);
  expect(await chat.messages.previewUrgent(guest, id, 'fire')).toEqual({ people: [], count: 1 });
  expect((await chat.messages.previewUrgent(guest, id, '@cat')).people).toMatchObject([{ username: 'cat' }]);
});

it('saves email without a mail server, and reports it', async () => {
  const { chat, ann, id, setPolicy } = await startUrgent();
  await setPolicy({ steps: [{ ...step, people: [], email: true }] });
  expect(await chat.policyPreviews.get(ann, id)).toMatchObject({
    hasMailServer: false,
    steps: [{ reachesNobody: true }],
  });
});

const byEmail = { ...step, people: ['cat'], email: true };
const sms = (id: string) => ({ conversationId: id, name: 'sms' });

it.each<[string, EscalationStep | 'hook', (world: World, hookId: string) => Promise<unknown>]>([
  ['a person leaves', step, ({ chat, dan, id }) => chat.groups.leave(dan, id)],
  ['a member of a team leaves', team, ({ chat, dan, id }) => chat.groups.leave(dan, id)],
  ['an account is disabled', team, ({ chat }) => chat.administration.disable(operator, { username: 'dan' })],
  ['an account is deleted', step, ({ chat, dan }) => chat.accounts.delete(dan, { password })],
  [
    'a team changes',
    team,
    ({ chat }) => chat.teams.update(operator, { name: 'leads', usernames: ['eve'], change: 'set' }),
  ],
  ['a team is deleted', team, ({ chat }) => chat.teams.delete(operator, 'leads')],
  ['the last device unsubscribes', step, ({ chat, dan }) => chat.push.unsubscribe(dan)],
  ['the last device signs out', step, ({ chat, dan }) => chat.sessions.logout(dan)],
  ['the address is removed', byEmail, ({ chat, cat }) => chat.mail.remove(cat)],
  [
    "the channel's last address is removed",
    { ...byEmail, people: [] },
    ({ chat, cat }) => chat.mail.remove(cat),
  ],
  [
    'the hook is deleted',
    'hook',
    ({ chat, ann, id }, hookId) => chat.bots.deleteHook(ann, { conversationId: id, hookId }),
  ],
  ['its bot is removed', 'hook', ({ chat, ann, id }) => chat.bots.remove(ann, sms(id))],
])('warns the owner when %s', async (_, second, change) => {
  const world = await start();
  const hookId = await world.addHook();
  await world.addPhone(world.ben);
  const first = { ...step, afterSeconds: 0, people: ['ben'] };
  await world.setPolicy({ steps: [first, second === 'hook' ? { ...step, people: [], hookId } : second] });
  expect(await world.warned()).toEqual([]);
  await change(world, hookId);
  await expect.poll(world.warned).toEqual([2]);
});

it('warns once, also across leaders, and again only after the step has worked', async () => {
  const { chat, store, ann, dan, id, setPolicy, addPhone, warned, stepDown, startLeader } = await start();
  await setPolicy({ steps: [step] });
  for (const isDismissed of [true, false]) {
    await chat.push.unsubscribe(dan);
    await expect.poll(warned).toEqual([1]);
    if (isDismissed) await chat.notices.dismiss(ann, [(await chat.notices.list(ann))[0]?.id ?? '']);
    stepDown();
    await (await startLeader()).chat.policyWatch.round();
    expect(await chat.notices.list(ann)).toMatchObject(isDismissed ? [] : [{ count: 1, conversationId: id }]);
    await addPhone(dan);
    await expect
      .poll(async () => [await warned(), await store.count(policyReachTables.emptyStep.range())])
      .toEqual([[], 0]);
  }
});

it("finds an expired session in a sweep, and turns to the workspace's owners if the channel has none", async () => {
  const { chat, clock, ann, setPolicy, warned } = await start();
  await chat.administration.setRole(operator, { username: 'eve', role: 'owner' });
  await setPolicy({ steps: [step] });
  expect(await warned()).toEqual([]);
  clock.now += 400 * 24 * hour;
  expect(await warned(ann)).toEqual([1]);
  const eve = await login(chat, 'eve');
  expect(await warned(eve)).toEqual([]);
  for (const name of ['ben', 'cat', 'dan', 'ann'])
    await chat.administration.disable(operator, { username: name });
  await expect.poll(async () => warned(eve)).toEqual([1]);
});

it('runs by itself, and reads nothing for a change that concerns no step', async () => {
  const { chat, store, clock, ann, ben, setPolicy } = await startUrgent({
    policyDelay: 0,
    isMyTurn: () => true,
  });
  await setPolicy({ steps: [step] });
  await expect.poll(async () => chat.notices.list(ann)).toMatchObject([{ kind: 'step-emptied' }]);
  let reads = 0;
  const counted = storeOver(store, {
    read: async (requests, options) => {
      reads += 1;
      return store.read(requests, options);
    },
  });
  const { policyWatch } = (await startChat({ store: counted, clock, isMyTurn })).chat;
  await policyWatch.round();
  await chat.sessions.logout(ben);
  reads = 0;
  await policyWatch.round();
  expect(reads).toBe(0);
});
