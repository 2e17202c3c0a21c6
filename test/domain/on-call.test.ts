import ICAL from 'ical.js';
import { expect, it, vi } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { mayRing } from '../../src/features/paging/escalation/may-ring.js';
import { onCallTables } from '../../src/features/paging/on-call/tables.js';
import { restrictionPresets, type Layer, type ScheduleSettings } from '../../src/model/content/on-call.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { actorOf, operator } from '../testkit/domain/admin.js';
import { deliver } from '../testkit/domain/outbox.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { any, expectRefusal, hour, step } from '../testkit/domain/urgent-group.js';

const day = 24 * hour;
/** Monday, 09:00 in Berlin. The clock starts on the Tuesday evening after it. */
const monday = Date.parse('2023-11-13T08:00Z');
const layer: Layer = { people: ['cat', 'dan'], start: '2023-11-13T09:00', turnHours: 168, restrictions: [] };
const primary: ScheduleSettings = { name: 'primary', timeZone: 'Europe/Berlin', layers: [layer], owners: [] };

/** Ann owns the channel and the schedule. Cat is on call, and Dan is next. Both have a phone. */
async function start(layers = [layer]) {
  const world = await startPaging({ leads: () => false });
  const { chat, ann } = world;
  for (const name of ['cat', 'dan'] as const) await world.addPhone(name);
  await chat.onCall.schedules.create(actorOf(ann), { ...primary, layers });
  const who = async (time?: number) => (await chat.onCall.views.who('primary', time)).shift?.username;
  /** Of a new leader, which knows only the store. */
  const noticesOf = async (person: Caller, kind: string) => {
    for (const watch of [chat.onCall.watch, chat.policyWatch]) {
      watch.take(undefined);
      await watch.round();
    }
    return (await chat.notices.list(person)).filter((one) => one.kind === kind);
  };
  return { ...world, ...chat.onCall, who, noticesOf };
}

it('stands for whoever is on call in mentions, recipients and steps, without any job', async () => {
  const { chat, clock, ben, send, notified, setPolicy } = await start();
  await setPolicy({ steps: [{ ...step, afterSeconds: 0, people: [], teams: ['primary'] }] });
  const paged = async () => [
    await notified(await send('@primary fire')),
    await notified(await send('fire', { content: { ...any, to: ['Primary'] } })),
    await notified(await send('fire')),
  ];
  clock.now = monday + 7 * day - 1;
  expect(await paged()).toEqual(['cat', 'cat', 'cat']);
  clock.now += 1;
  expect(await paged()).toEqual(['dan', 'dan', 'dan']);
  expect(await chat.teams.list(ben)).toEqual([{ name: 'primary', memberCount: 1, isSchedule: true }]);
  await expectRefusal(chat.teams.delete(operator, 'primary'), 'TEAM_IS_SCHEDULE');
  await expectRefusal(chat.teams.create(operator, { name: 'primary', usernames: [] }), 'TEAM_NAME_TAKEN');
  await expectRefusal(chat.administration.release(operator, { username: 'primary' }), 'TEAM_NAME_TAKEN');
});

it('passes the quiet hours of the person on call only', async () => {
  const { chat, store, clock, cat, dan, send } = await start();
  for (const person of [cat, dan])
    await chat.quiet.update(person, { until: clock.now + hour, urgent: false });
  await send('@cat @dan fire');
  expect(await chat.reachability.pending(cat)).toMatchObject([{ mayRing: true }]);
  expect(await chat.reachability.pending(dan)).toMatchObject([{ mayRing: false }]);
  expect(await mayRing({ store, now: () => clock.now }, cat.accountId)).toBe(true);
});

it('checks rights, versions and settings, and guards the names of deleted schedules', async () => {
  const { schedules, overrides, clock, ann, ben, cat } = await start();
  const shift = { username: 'ben', start: 0, end: clock.now + hour };
  await expectRefusal(schedules.update(actorOf(cat), primary, 1), 'SCHEDULE_OWNERS_ONLY');
  await expectRefusal(overrides.add(actorOf(ben), 'primary', shift), 'SCHEDULE_PARTICIPANTS_ONLY');
  await overrides.add(actorOf(cat), 'primary', shift);
  await schedules.update(actorOf(ann), { ...primary, owners: ['ann', 'cat'] }, 1);
  await expectRefusal(schedules.update(actorOf(cat), primary, 1), 'SCHEDULE_CHANGED');
  for (const [change, reason] of [
    [{ timeZone: '+01:00' }, 'SCHEDULE_ZONE_UNKNOWN'],
    [{ layers: [] }, 'SCHEDULE_LAYERS_INVALID'],
    [{ layers: [{ ...layer, start: '2027-02-30T09:00' }] }, 'SCHEDULE_START_INVALID'],
    [{ layers: [{ ...layer, restrictions: [[60, 60]] }] }, 'SCHEDULE_RESTRICTIONS_INVALID'],
    [{ name: 'ben' }, 'TEAM_NAME_TAKEN'],
  ] as const)
    await expectRefusal(schedules.create(actorOf(ben), { ...primary, name: 'other', ...change }), reason);
  await schedules.delete(actorOf(cat), 'primary');
  await expectRefusal(schedules.create(actorOf(ben), primary), 'SCHEDULE_NAME_RESERVED');
  expect((await schedules.create(actorOf(ann), primary)).overrides).toEqual([]);
});

it('swaps and overrides shifts, tells the others, and drops old overrides', async () => {
  const { chat, views, overrides, clock, cat, dan, who, noticesOf } = await start();
  for (const person of [cat, dan])
    await chat.notices.dismiss(
      person,
      (await chat.notices.list(person)).map(({ id }) => id),
    );
  const [first, second] = (await views.get(operator, 'primary')).shifts;
  if (!first || !second) throw new Error('no shifts');
  await overrides.swap(actorOf(cat), 'primary', first, second);
  await expectRefusal(overrides.swap(actorOf(cat), 'primary', first, second), 'SWAP_INVALID');
  expect([await who(clock.now - 1), await who(), await who(second.start)]).toEqual(['cat', 'dan', 'cat']);
  expect(await noticesOf(cat, 'shifts-changed')).toEqual([]);
  expect(await noticesOf(dan, 'shifts-changed')).toMatchObject([
    { onCall: { schedule: 'primary', startTime: clock.now } },
  ]);
  clock.now += hour;
  await overrides.remove(operator, 'primary', 1);
  expect([await who(clock.now - 1), await who()]).toEqual(['dan', 'cat']);
  clock.now += 750 * day;
  await overrides.add(operator, 'primary', { username: 'ben', start: 0, end: clock.now + hour });
  expect((await views.get(operator, 'primary', { start: monday })).overrides).toMatchObject([{ id: 3 }]);
});

it('adds a repeated override once, unless a newer one overlaps it', async () => {
  const { views, overrides, clock, ben, cat, who } = await start();
  const shift = { username: 'dan', start: 0, end: clock.now + hour };
  const add = async (change = {}, actor = actorOf(cat)) =>
    (await overrides.add(actor, 'primary', { ...shift, ...change })).id;
  expect(await add()).toBe(1);
  clock.now += 1_000;
  expect(await add()).toBe(1);
  await expectRefusal(add({}, actorOf(ben)), 'SCHEDULE_PARTICIPANTS_ONLY');
  expect(await add({ username: 'cat', start: shift.end, end: shift.end + hour })).toBe(2);
  expect(await add()).toBe(1);
  expect((await views.get(operator, 'primary')).overrides).toHaveLength(2);
  expect(await add({ username: 'cat', end: clock.now + 1_000 })).toBe(3);
  expect([await add(), await who()]).toEqual([4, 'dan']);
});

it('lists the shifts of all schedules at once, for at most 31 days', async () => {
  const { views, schedules, ann } = await start();
  await schedules.create(actorOf(ann), {
    ...primary,
    name: 'backup',
    layers: [{ ...layer, people: ['ben'] }],
  });
  const period = { start: monday, end: monday + 14 * day };
  const { calendars } = await views.listCalendars(actorOf(ann), period);
  expect(calendars.map(({ shifts }) => shifts.map(({ username }) => username).join())).toEqual([
    'ben,ben',
    'cat,dan',
  ]);
  await expectRefusal(
    views.listCalendars(actorOf(ann), { start: monday, end: monday + 32 * day }),
    'SCHEDULE_PERIOD_INVALID',
  );
});

it('lists the remaining schedules without shifts once a response has 20,000', async () => {
  const { views, schedules, ann } = await start();
  const layers = ['ann', 'ben', 'cat', 'dan'].map((name) => ({
    ...layer,
    people: [name],
    turnHours: 1,
    alongside: true as const,
  }));
  for (const name of 'abcdefgh')
    await schedules.create(actorOf(ann), { ...primary, name: `${name}-team`, layers });
  const listed = await views.listCalendars(actorOf(ann), { start: monday, end: monday + 31 * day });
  expect(listed.calendars.map(({ shifts }) => shifts.length)).toEqual(Array(7).fill(4 * 31 * 24));
  expect(listed.schedules.map(({ name }) => name)).toEqual(['h-team', 'primary']);
});

it('keeps the turns when somebody leaves, and warns the owners until the gap is closed', async () => {
  const { chat, views, schedules, ann, cat, dan, who, noticesOf } = await start();
  expect(await noticesOf(ann, 'schedule-gap')).toEqual([]);
  await chat.administration.disable(operator, { username: 'dan' });
  expect(await noticesOf(ann, 'schedule-gap')).toMatchObject([
    { count: 1, onCall: { startTime: monday + 7 * day } },
  ]);
  await chat.administration.enable(operator, { username: 'dan' });
  expect(await noticesOf(ann, 'schedule-gap')).toEqual([]);
  // Disabling has ended the session of Dan's phone.
  expect(await noticesOf(ann, 'on-call-unreachable')).toMatchObject([
    { summary: 'Holdfast can’t reach someone who is on call', onCall: { username: 'dan' } },
  ]);
  expect(await noticesOf(dan, 'on-call-unreachable')).toMatchObject([
    { summary: "You're on call, but Holdfast can't reach you. Add your phone." },
  ]);
  await chat.accounts.delete(cat, { password });
  await expect.poll(async () => (await views.get(operator, 'primary')).schedule.version).toBe(2);
  expect([await who(), await who(monday + 7 * day)]).toEqual([undefined, 'dan']);
  const { schedule } = await views.get(operator, 'primary');
  const layers = [{ ...layer, people: ['ben'] }, ...schedule.layers];
  expect(await views.preview(operator, { ...schedule, layers })).toMatchObject({
    gaps: [],
    affected: ['ben'],
  });
  await schedules.update(operator, { ...schedule, layers }, schedule.version);
  expect([await who(), await noticesOf(ann, 'schedule-gap')]).toEqual(['ben', []]);
});

it('reminds once for a week of nights, across leaders, and warns nobody of the days', async () => {
  const { chat, settings, clock, ann, dan, noticesOf } = await start([
    { ...layer, restrictions: restrictionPresets.weeknights },
  ]);
  await settings.setReminder(dan, 120);
  const reminded: number[] = [];
  for (clock.now = monday + 6 * day; clock.now < monday + 12 * day; clock.now += hour) {
    const ids = (await noticesOf(dan, 'shift-soon')).map(({ id }) => id);
    if ((await chat.notices.dismiss(dan, ids)) > 0) reminded.push(clock.now);
  }
  expect(reminded).toEqual([monday + 7 * day + 6 * hour]);
  expect(await noticesOf(ann, 'schedule-gap')).toEqual([]);
});

it('follows changes and the clock, and pushes the reminder', async () => {
  const { chat, watch, settings, clock, dan, outside } = await start();
  const kinds = async () => {
    await watch.round();
    return (await chat.notices.list(dan)).map(({ kind }) => kind);
  };
  clock.now = monday + 6 * day - 1;
  expect(await kinds()).not.toContain('shift-soon');
  clock.now += 1;
  expect(await kinds()).toContain('shift-soon');
  await deliver(chat, chat.notices.job);
  expect(outside.notices).toContain('shift-soon dan');
  await settings.setReminder(dan, 0);
  await expect.poll(kinds).not.toContain('shift-soon');
});

it("warns a channel's owners of a participant who isn't in it, and of a deleted schedule", async () => {
  const { chat, schedules, clock, ann, dan, id, setPolicy, noticesOf } = await start();
  await setPolicy({ steps: [{ ...step, people: ['cat'], teams: ['primary'] }] });
  expect(await noticesOf(ann, 'step-incomplete')).toEqual([]);
  await chat.groups.leave(dan, id);
  const warned = await noticesOf(ann, 'step-incomplete');
  expect(warned).toMatchObject([{ step: 1 }]);
  clock.now += 7 * day;
  expect(await noticesOf(ann, 'step-incomplete')).toEqual(warned);
  expect(await chat.teams.addToGroup(ann, { name: 'primary', conversationId: id, allHistory: true })).toEqual(
    ['dan'],
  );
  expect(await noticesOf(ann, 'step-incomplete')).toEqual([]);
  await schedules.delete(operator, 'primary');
  expect(await noticesOf(ann, 'step-incomplete')).toHaveLength(1);
});

it('serves calendars with stable ids until the link is replaced or rotated, or the account is disabled', async () => {
  const { chat, feeds, settings, clock, cat, dan } = await start();
  const eventsAt = async (path: string) => {
    const feed = await feeds.find(path);
    const events = feed && ICAL.Component.fromString(await feeds.render(feed)).getAllSubcomponents('vevent');
    return events
      ?.slice(0, 2)
      .map((one) => new ICAL.Event(one))
      .map(({ uid, summary, startDate, endDate }) => [
        summary,
        startDate.toUnixTime() * 1_000,
        endDate.toUnixTime() * 1_000,
        uid,
      ]);
  };
  const [own, whole] = [await settings.createFeed(dan, ''), await settings.createFeed(cat, 'Primary')];
  const events = await eventsAt(own);
  expect(events?.[0]?.slice(0, 3)).toEqual(['On call: @primary', monday + 7 * day, monday + 14 * day]);
  expect((await eventsAt(whole))?.map(([summary]) => summary)).toEqual([
    'cat on call: @primary',
    'dan on call: @primary',
  ]);
  clock.now += 9 * day;
  const replaced = await settings.createFeed(dan, '');
  expect([await eventsAt(own), await eventsAt(replaced)]).toEqual([undefined, events]);
  await chat.administration.disable(operator, { username: 'dan' });
  expect(await eventsAt(replaced)).toBeUndefined();
  await chat.secretRotation.run({ endSessions: false, resetTwoFactor: false });
  expect(await eventsAt(whole)).toBeUndefined();
});

it('limits a calendar to the nearest shifts, and says so in it', async () => {
  const { feeds, schedules, settings, clock, ann, dan } = await start();
  const layers = [{ ...layer, people: ['dan'], turnHours: 1 }];
  for (const name of ['a1', 'a2']) await schedules.create(actorOf(ann), { ...primary, name, layers });
  const feed = await feeds.find(await settings.createFeed(dan, ''));
  const events = ICAL.Component.fromString(feed ? await feeds.render(feed) : '')
    .getAllSubcomponents('vevent')
    .map((one) => new ICAL.Event(one));
  const note = events.pop();
  expect(note?.summary).toMatch(/^Too many shifts/);
  expect(events.length).toBeLessThanOrEqual(2_000);
  const cut = note?.startDate.toUnixTime() ?? 0;
  expect(cut * 1_000).toBeGreaterThan(clock.now + 30 * day);
  for (const summary of ['On call: @a1', 'On call: @a2'])
    expect(events.findLast((one) => one.summary === summary)?.endDate.toUnixTime()).toBe(cut);
});

it('survives an export and an import', async () => {
  const { views, overrides, settings, store, clock, dan } = await start([
    { ...layer, restrictions: restrictionPresets.weekends },
  ]);
  await overrides.add(operator, 'primary', { username: 'ben', start: 0, end: clock.now + day });
  await settings.setReminder(dan, 0);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { onCall } = (await startChat({ store: copy, clock })).chat;
  const [before, after] = [await views.get(operator, 'primary'), await onCall.views.get(operator, 'primary')];
  expect([after.shifts, after.overrides, after.schedule.owners]).toEqual([
    before.shifts,
    before.overrides,
    ['ann'],
  ]);
  expect((await onCall.settings.get(dan)).leadMinutes).toBe(0);
});

it('tells of changed shifts once, even if the node dies right after the commit', async () => {
  const { chat, store, schedules, dan, noticesOf } = await start();
  const told = async () => (await noticesOf(dan, 'shifts-changed')).map(({ count }) => count);
  expect(await told()).toEqual([1]);
  const dead = vi.spyOn(chat.notices, 'tell').mockRejectedValue(new Error('dead'));
  await schedules.delete(operator, 'primary');
  dead.mockRestore();
  expect([await told(), await told()]).toEqual([[2], [2]]);
  expect(await store.count(onCallTables.untoldChange.range())).toBe(0);
});

it('pages the next person at once when the account of the person on call is disabled', async () => {
  const { chat, outside, addPhone, send, settle } = await startPaging();
  for (const name of ['cat', 'dan'] as const) await addPhone(name);
  const layers = ['dan', 'cat'].map((name) => ({ ...layer, people: [name] }));
  await chat.onCall.schedules.create(operator, { ...primary, layers });
  const follow = vi.spyOn(chat.escalations, 'followShifts');
  await send('@primary fire');
  await settle();
  await expect.poll(() => follow.mock.settledResults.map(({ type }) => type)).toContain('fulfilled');
  await chat.administration.disable(operator, { username: 'cat' });
  await expect.poll(() => outside.notified).toEqual(['push cat', 'push dan']);
});

it("tells a member nothing new about people's devices in a preview", async () => {
  const { views, schedules, ann, cat } = await start();
  const settings = { ...primary, owners: ['ann', 'cat'], layers: [{ ...layer, people: ['ben'] }] };
  const unreachable = async (actor: Parameters<typeof views.preview>[0], name = 'primary') =>
    (await views.preview(actor, { ...settings, name })).schedule.warnings.flatMap((one) =>
      one.type === 'unreachable' ? one.username : [],
    );
  expect([await unreachable(actorOf(ann)), await unreachable(actorOf(ann), 'other')]).toEqual([[], []]);
  expect(await unreachable(operator)).toEqual(['ben']);
  await schedules.update(actorOf(ann), { ...settings, owners: ['ann'] }, 1);
  expect([await unreachable(actorOf(ann)), await unreachable(actorOf(cat))]).toEqual([['ben'], []]);
});

it('lists only the person on call among those whom a mention has missed', async () => {
  const { chat, clock, ann, id } = await start([{ ...layer, people: ['cat', 'olga'] }]);
  const absent = async (onCallOnly: boolean) =>
    chat.teams.listAbsent(ann, { name: 'primary', conversationId: id, onCallOnly });
  expect([await absent(true), await absent(false)]).toEqual([[], ['olga']]);
  clock.now += 7 * day;
  expect(await absent(true)).toEqual(['olga']);
});

it('gives a calendar without shifts a component that shows nothing', async () => {
  const { feeds, dan } = await start();
  const text = await feeds.render({ accountId: dan.accountId, schedule: 'deleted' });
  const components = ICAL.Component.fromString(text).getAllSubcomponents();
  expect(components.map(({ name }) => name)).toEqual(['vtimezone']);
  const zones = components.map((one) => new ICAL.Timezone(one));
  expect(zones.map((zone) => [zone.tzid, zone.utcOffset(ICAL.Time.now())])).toEqual([['UTC', 0]]);
  expect(text).not.toMatch(/[^\r]\n/);
});
