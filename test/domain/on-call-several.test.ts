import ICAL from 'ical.js';
import { expect, it, vi } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { isOnCall } from '../../src/chat/people/schedule-lookup.js';
import { shiftsOf } from '../../src/features/paging/on-call/shifts-of.js';
import type { Layer, ScheduleSettings } from '../../src/model/content/on-call.js';
import { actorOf, operator } from '../testkit/domain/admin.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { expectRefusal, hour, step } from '../testkit/domain/urgent-group.js';

const day = 24 * hour;
/** Monday, 09:00 in Berlin. The clock starts on the Tuesday evening after it. */
const monday = Date.parse('2023-11-13T08:00Z');
const layer: Layer = { people: ['cat', 'dan'], start: '2023-11-13T09:00', turnHours: 168, restrictions: [] };
const second: Layer = { ...layer, people: ['ben'], alongside: true };
const primary: ScheduleSettings = { name: 'primary', timeZone: 'Europe/Berlin', layers: [layer], owners: [] };

/** Ann owns the channel and the schedule. The team `ops` has Cat and Dan. */
async function start(layers: readonly Layer[], leads = false) {
  const world = await startPaging({ leads: () => leads });
  const { chat, ann } = world;
  for (const name of ['ben', 'cat', 'dan'] as const) await world.addPhone(name);
  await chat.teams.create(operator, { name: 'ops', usernames: ['cat', 'dan'] });
  await chat.onCall.schedules.create(actorOf(ann), { ...primary, layers });
  const who = async (time?: number) =>
    (await chat.onCall.views.who('primary', time)).shifts.map(({ username }) => username).join();
  const noticesOf = async (person: Caller, kind: string) => {
    chat.onCall.watch.take(undefined);
    await chat.onCall.watch.round();
    return (await chat.notices.list(person)).filter((one) => one.kind === kind);
  };
  return { ...world, ...chat.onCall, who, noticesOf };
}

it('pages, reminds and lists everyone who is on call', async () => {
  const world = await start([{ ...layer, people: ['ops', 'ann'] }, second]);
  const { store, clock, views, feeds, settings, send, notified, setPolicy, noticesOf } = world;
  const { ann, ben, cat, dan } = world;
  await setPolicy({ steps: [{ ...step, afterSeconds: 0, people: [], teams: ['primary'] }] });
  for (const text of ['@primary fire', 'fire'])
    expect(await notified(await send(text, {}, ann))).toBe('ben,cat,dan');
  const onCall = [ann, ben, cat, dan].map(async (one) => isOnCall(store, one.accountId, clock.now));
  expect(await Promise.all(onCall)).toEqual([false, true, true, true]);
  expect((await views.get(actorOf(dan), 'primary')).schedule).toMatchObject({
    teams: ['ops'],
    mayOverride: true,
    current: { team: 'ops' },
    currentShifts: [{ layer: 1 }, { layer: 1 }, { username: 'ben', layer: 2 }],
  });
  await settings.createFeed(dan, '');
  const calendar = ICAL.Component.fromString(await feeds.render({ accountId: dan.accountId, schedule: '' }));
  expect(calendar.getAllSubcomponents('vevent')).toHaveLength(13);
  clock.now = monday + 14 * day - hour;
  // Ben's duty goes on.
  const reminded = async (one: Caller) => (await noticesOf(one, 'shift-soon')).length;
  expect([await reminded(cat), await reminded(dan), await reminded(ben)]).toEqual([1, 1, 0]);
  for (const one of [ben, cat, dan]) expect(await noticesOf(one, 'shifts-changed')).toHaveLength(1);
});

it('pages somebody who joins the team on call while a message rings', async () => {
  const { chat, outside, ann, send, settle } = await start([{ ...layer, people: ['ops'] }], true);
  const follow = vi.spyOn(chat.escalations, 'followShifts');
  await send('@primary fire', {}, ann);
  await settle();
  await expect.poll(() => follow.mock.settledResults.map(({ type }) => type)).toContain('fulfilled');
  expect(outside.notified.toSorted()).toEqual(['push cat', 'push dan']);
  await chat.teams.update(operator, { name: 'ops', change: 'add', usernames: ['ben'] });
  await expect.poll(() => outside.notified).toContain('push ben');
});

it('pages the person whom a planned change puts on call while a message rings', async () => {
  const { chat, schedules, clock, outside, ann, send, settle, setPolicy } = await start([layer], true);
  const effectiveTime = clock.now + 60_000;
  await setPolicy({ repeatSeconds: 3_600 });
  await schedules.update(operator, { ...primary, layers: [{ ...layer, people: ['ben'] }] }, 1, {
    effectiveTime,
  });
  const follow = vi.spyOn(chat.escalations, 'followShifts');
  await send('@primary fire', {}, ann);
  await settle();
  await expect.poll(() => follow.mock.settledResults.map(({ type }) => type)).toContain('fulfilled');
  expect(outside.notified).toEqual(['push cat']);
  clock.now = effectiveTime;
  await expect.poll(() => outside.notified).toContain('push ben');
});

it("replaces one person or everyone, and swaps only the two people's shifts", async () => {
  const { chat, overrides, clock, who } = await start([layer, second]);
  const shift = { username: 'ann', start: 0, end: clock.now + hour };
  for (const replaces of ['olga', 'nobody', 'ann'])
    await expectRefusal(
      overrides.add(operator, 'primary', { ...shift, replaces }),
      'OVERRIDE_REPLACES_INVALID',
    );
  const forCat = await overrides.add(operator, 'primary', { ...shift, replaces: 'Cat' });
  await overrides.add(operator, 'primary', { ...shift, username: 'dan', replaces: 'ben' });
  expect(await overrides.add(operator, 'primary', { ...shift, replaces: 'cat' })).toEqual(forCat);
  expect([await who(), await who(shift.end)]).toEqual(['ann,dan', 'cat,ben']);
  const week = (username: string, n: number) => ({
    username,
    start: monday + n * 7 * day,
    end: monday + (n + 1) * 7 * day,
  });
  await expectRefusal(overrides.swap(operator, 'primary', week('dan', 1), week('ben', 1)), 'SWAP_OVERLAPS');
  await expectRefusal(overrides.swap(operator, 'primary', week('cat', 1), week('ben', 2)), 'SWAP_INVALID');
  await overrides.swap(operator, 'primary', week('dan', 1), week('cat', 2));
  expect([await who(monday + 7 * day), await who(monday + 14 * day)]).toEqual(['cat,ben', 'dan,ben']);
  // The stand-in of somebody who is away stays when that account is disabled.
  await chat.administration.disable(operator, { username: 'cat' });
  expect(await who()).toBe('ann,dan');
  await overrides.add(operator, 'primary', shift);
  expect(await who()).toBe('ann');
});

it('warns of a deleted team, and still accepts edits that keep it', async () => {
  const { chat, views, schedules, ann, noticesOf } = await start([{ ...layer, people: ['ben', 'ops'] }]);
  await chat.administration.disable(operator, { username: 'dan' });
  expect((await views.get(operator, 'primary')).schedule.warnings).toEqual([]);
  await chat.teams.delete(operator, 'ops');
  const { schedule } = await views.get(operator, 'primary');
  expect(schedule.warnings).toMatchObject([
    { type: 'gap', reason: 'vacant', start: monday + 7 * day },
    { type: 'emptyTeam', team: 'ops' },
  ]);
  expect(await noticesOf(ann, 'schedule-gap')).toHaveLength(1);
  await schedules.update(operator, schedule, schedule.version);
  for (const name of ['ops', 'primary'])
    await expectRefusal(
      schedules.create(operator, { ...primary, name: 'other', layers: [{ ...layer, people: [name] }] }),
      'ACCOUNT_NOT_FOUND',
    );
});

it('warns two weeks before a schedule runs out', async () => {
  const { views, schedules, clock, ann, noticesOf } = await start([{ ...layer, end: '2023-12-04T09:00' }]);
  expect(await noticesOf(ann, 'schedule-gap')).toEqual([]);
  clock.now = monday + 8 * day;
  expect(await noticesOf(ann, 'schedule-gap')).toMatchObject([{ onCall: { startTime: monday + 21 * day } }]);
  expect((await views.get(operator, 'primary')).schedule.warnings).toMatchObject([{ reason: 'ended' }]);
  for (const times of [
    { end: layer.start },
    { from: '2024-02-30T09:00' },
    { from: '2024-02-02T09:00', end: '2024-02-01T09:00' },
  ])
    await expectRefusal(
      schedules.update(operator, { ...primary, layers: [{ ...layer, ...times }] }, 1),
      'SCHEDULE_END_INVALID',
    );
});

it('refuses a schedule whose shifts would take too long to compute', async () => {
  const { schedules } = await start([layer]);
  const layers = Array.from({ length: 4 }, () => ({ ...second, people: ['ops'], turnHours: 1 }));
  await expectRefusal(schedules.update(operator, { ...primary, layers }, 1), 'SCHEDULE_TOO_LARGE');
  await schedules.update(operator, { ...primary, layers: layers.slice(1) }, 1);
});

it('computes the same shifts for unsaved settings as for saved ones', async () => {
  const layers = [{ ...layer, people: ['ops', 'ann'] }, second];
  const { views, overrides, clock } = await start(layers);
  const override = { username: 'olga', replaces: 'ben', start: clock.now, end: clock.now + day };
  await overrides.add(operator, 'primary', override);
  const { shifts } = await views.get(operator, 'primary');
  const teams = new Map([['ops', shifts.slice(0, 2).map(({ username }) => username)]]);
  expect(shifts).toMatchObject([
    ...shiftsOf(
      { settings: { ...primary, layers }, overrides: [override], teams },
      clock.now,
      clock.now + 14 * day,
    ),
  ]);
  expect(shifts.map(({ username }) => username)).toContain('olga');
});
