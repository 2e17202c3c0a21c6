import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { tables } from '../../src/chat/tables/tables.js';
import { alertLimits } from '../../src/model/content/alert-limits.js';
import { restrictionPresets, scheduleLimits, type Layer } from '../../src/model/content/on-call.js';
import { emptySplit, totalOf, type ReportRequest } from '../../src/model/content/on-call-report.js';
import { actorOf, operator } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { any, expectRefusal, hour, startUrgent, step } from '../testkit/domain/urgent-group.js';

const day = 24 * hour;
const november = { firstDay: '2023-11-01' };
const layerOf = (people: readonly string[], more: Partial<Layer> = {}): Layer => ({
  people,
  start: '2023-01-02T09:00',
  turnHours: 168,
  restrictions: [],
  ...more,
});

/** It is Tuesday, November 14, 2023, 22:13 UTC. */
async function start(options: Parameters<typeof startUrgent>[0] = {}) {
  const world = await startUrgent(options);
  const { chat, ann } = world;
  const settingsOf = (name: string, layers: readonly Layer[], timeZone = 'UTC') => ({
    name,
    timeZone,
    layers,
    owners: [],
  });
  const report = async (request: ReportRequest = {}, reader: Caller = ann) =>
    chat.onCallReports.get(actorOf(reader), request);
  /** By username: working hours, nights and weekends. */
  const figures =
    (field: 'seconds' | 'pages', unit: number) => async (request?: ReportRequest, reader?: Caller) =>
      Object.fromEntries(
        (await report(request, reader)).rows
          .filter((row) => totalOf(row[field] ?? emptySplit) > 0)
          .map(({ username, [field]: split = emptySplit }) => [
            username,
            [split.working / unit, split.night / unit, split.weekend / unit],
          ]),
      );
  return {
    ...world,
    settingsOf,
    report,
    hours: figures('seconds', 3_600),
    pages: figures('pages', 1),
    create: async (...args: Parameters<typeof settingsOf>) => {
      const { clock } = world;
      const { now } = clock;
      // Hours count from a schedule's creation.
      clock.now = Date.UTC(2020, 0);
      await chat.onCall.schedules.create(operator, settingsOf(...args));
      clock.now = now;
    },
  };
}

it("defaults to last month in the schedules' usual zone, whose last Sunday has 25 hours", async () => {
  const { create, report, hours } = await start();
  expect(await report()).toMatchObject({ timeZone: 'UTC', rows: [] });
  await create('asia', [layerOf(['ann'])], 'Asia/Tokyo');
  await create('db', [layerOf(['ann'])], 'Europe/Berlin');
  await create('web', [layerOf(['ann'])], 'Europe/Berlin');
  expect(await report()).toMatchObject({
    firstDay: '2023-10-01',
    lastDay: '2023-10-31',
    timeZone: 'Europe/Berlin',
    rows: [{ username: 'ann', schedules: ['asia', 'db', 'web'] }],
  });
  // Three schedules at once count once.
  expect(await hours()).toEqual({ ann: [22 * 8, 22 * 16, 9 * 24 + 1] });
  expect(await hours({ schedule: 'asia' })).toEqual({ ann: [22 * 8, 22 * 16, 9 * 24] });
  expect(await hours({ lastDay: '2023-03-31' })).toEqual({ ann: [23 * 8, 23 * 16, 8 * 24 - 1] });
});

it('agrees with asking who is on call every half hour', async () => {
  const zone = fc.constantFrom(
    'UTC',
    'Europe/Berlin',
    'America/Santiago',
    'Australia/Lord_Howe',
    'Asia/Kolkata',
  );
  const layer = fc.record(
    {
      people: fc.array(fc.constantFrom('ann', 'ben', 'cat'), { minLength: 1, maxLength: 3 }),
      start: fc.constantFrom('2023-01-02T09:00', '2023-03-25T02:30', '2023-10-02T18:00'),
      turnHours: fc.constantFrom(5, 24, 168),
      restrictions: fc.constantFrom([], ...Object.values(restrictionPresets)),
      alongside: fc.constant(true as const),
    },
    { requiredKeys: ['people', 'start', 'turnHours', 'restrictions'] },
  );
  const schedules = fc.array(fc.tuple(fc.array(layer, { minLength: 1, maxLength: 2 }), zone), {
    minLength: 1,
    maxLength: 2,
  });
  // Each has a change of the clocks in one of the zones.
  const days = fc.constantFrom(
    ['2023-03-24', '2023-04-03'],
    ['2023-08-31', '2023-09-04'],
    ['2023-09-29', '2023-10-03'],
    ['2023-10-27', '2023-10-30'],
  );
  const workingHours = fc.record({
    days: fc.subarray([0, 1, 2, 3, 4, 5, 6], { minLength: 1 }),
    startMinute: fc.constantFrom(0, 240, 510),
    endMinute: fc.constantFrom(540, 1_020, 1_440),
  });
  await fc.assert(
    fc.asyncProperty(
      schedules,
      zone,
      days,
      workingHours,
      async (all, timeZone, [firstDay, lastDay], working) => {
        const { chat, create, hours } = await start();
        for (const [i, [layers, own]] of all.entries()) await create(`team${i}`, layers, own);
        const local = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
        const expected: Record<string, number[]> = {};
        for (let time = Date.parse(firstDay) - day; time < Date.parse(lastDay) + 2 * day; time += hour / 2) {
          const [date = '', clock = ''] = local.format(time).split(' ');
          if (date < firstDay || date > lastDay) continue;
          const minutes = Date.parse(`1970-01-01T${clock}Z`) / 60_000;
          const isWorkingTime = working.startMinute <= minutes && minutes < working.endMinute;
          const part = working.days.includes((new Date(date).getUTCDay() + 6) % 7)
            ? isWorkingTime
              ? 0
              : 1
            : 2;
          const onCall = await Promise.all(all.map(async (_, i) => chat.onCall.views.who(`team${i}`, time)));
          for (const name of new Set(onCall.flatMap(({ shifts }) => shifts.map(({ username }) => username))))
            expected[name] = (expected[name] ?? [0, 0, 0]).map((sum, i) => (i === part ? sum + 0.5 : sum));
        }
        expect(await hours({ firstDay, lastDay, timeZone, workingHours: working })).toEqual(expected);
      },
    ),
    { numRuns: 15 },
  );
});

it('counts overrides and the settings that held then, and nothing after now', async () => {
  const { chat, clock, create, settingsOf, report, hours } = await start();
  await create('primary', [layerOf(['ann'])]);
  clock.now = Date.parse('2023-11-15T00:00Z');
  await chat.onCall.overrides.add(operator, 'primary', {
    username: 'cat',
    start: clock.now + 8 * hour,
    end: clock.now + 10 * hour,
  });
  clock.now += day;
  await chat.onCall.schedules.update(operator, settingsOf('primary', [layerOf(['ben'])]), 1);
  clock.now += 12 * hour;
  const request = { firstDay: '2023-11-15' };
  expect(await hours(request)).toEqual({ ann: [7, 15, 0], ben: [3, 9, 0], cat: [1, 1, 0] });
  expect(await report(request)).toMatchObject({ lastDay: '2023-11-30', cutoffTime: clock.now });
  expect((await report({ firstDay: '2023-12-01' })).rows).toEqual([]);
  expect(await report()).not.toHaveProperty('cutoffTime');
});

it('counts an alert once for each person, at the time it first paged them', async () => {
  const { chat, clock, cat, dan, create, send, setPolicy, pages } = await start();
  await create('primary', [layerOf(['cat'], { restrictions: restrictionPresets['office-hours'] })]);
  await setPolicy({
    steps: [
      { ...step, afterSeconds: 0, people: ['cat'] },
      { ...step, afterSeconds: 600 },
    ],
  });
  clock.now = Date.parse('2023-11-15T16:55Z');
  const sent = await send('disk');
  await chat.escalations.begin(sent);
  // The second step, and then a repeat.
  for (const attempt of [2, 3]) {
    clock.now += 600_000;
    await chat.escalations.begin(sent);
    const recipient = (await chat.escalations.audience(sent))?.numbers.get(dan.accountId) ?? 0;
    const label = { attempt, stage: 'step', step: 2, time: clock.now } as const;
    await chat.escalations.record(sent, [{ ...label, recipient, method: 'push', result: 'noDevice' }]);
  }
  await chat.urgent.acknowledge(cat, sent);
  await chat.urgent.handOver(cat, { ...sent, requestId: 'r1' }, 'dan');
  clock.now = Date.parse('2023-11-18T12:00Z');
  await send('@cat queue');
  expect(await pages(november)).toEqual({ cat: [1, 0, 1], dan: [0, 1, 0] });
  expect(await pages({ ...november, schedule: 'primary' })).toEqual({ cat: [1, 0, 0] });
  expect(await pages({ ...november, lastDay: '2023-11-14' })).toEqual({});
});

it("shows no page of a channel or a time that the reader can't read, and none to an operator", async () => {
  const { chat, ann, cat, dan, create, report, pages } = await start();
  await create('primary', [layerOf(['cat'])]);
  const { id } = await chat.groups.create(
    ann,
    groupOf({ handle: 'secret', usernames: ['cat'], history: 'sinceJoining' }),
  );
  await new ThreadCalls(chat, ann, id).send('@cat breach', { content: any });
  expect([await pages(november, cat), await pages(november, dan)]).toEqual([{ cat: [0, 1, 0] }, {}]);
  expect((await report(november, dan)).limits.channelCount).toBe(1);
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['dan'], allHistory: false });
  expect(await pages(november, dan)).toEqual({});
  const { rows } = await chat.onCallReports.get(operator, november);
  expect(rows.map((row) => [row.username, row.pages])).toEqual([['cat', undefined]]);
});

it('says when retention, the cap on alerts or a short history limits the figures', async () => {
  const { store, clock, ann, id, create, send, report } = await start({ retention: { maxAge: 30 * day } });
  await create('primary', [layerOf(['cat'])]);
  const { seq } = await send('@cat first');
  const began = clock.now;
  expect((await report(november)).limits).toEqual({
    channelCount: 1,
    retention: false,
    incompleteSchedules: [],
    outdatedZones: [],
  });
  for (let at = 0; at < alertLimits.maxCounted; at += 500)
    await transact(store, (tx) => {
      for (let i = at + 1; i <= at + 500; i += 1)
        tx.put(tables.alertHistory.at(id, began + i, seq + i), { acknowledgeTime: 0, resolveTime: 0 });
    });
  for (let at = 0; at < scheduleLimits.maxPastEntries; at += 250)
    await transact(store, (tx) => {
      for (let number = at + 1; number <= at + 250; number += 1) {
        const record = { number, accountId: ann.accountId, start: began + number, end: began + number + 1 };
        tx.put(tables.override.at('primary', record.end, number), record);
      }
    });
  clock.now += 31 * day;
  expect((await report(november)).limits).toMatchObject({
    retention: true,
    pagesStartTime: began + 1,
    incompleteSchedules: ['primary'],
  });
  expect((await report({ firstDay: '2023-12-01' })).limits).toEqual({
    channelCount: 1,
    retention: false,
    incompleteSchedules: [],
    outdatedZones: [],
  });
  expect((await report({ firstDay: '2021-01-01' })).limits.incompleteSchedules).toEqual(['primary']);
});

it('refuses bad periods, hours, zones and names', async () => {
  const { report } = await start();
  const hoursOf = (days: number[], startMinute: number, endMinute: number) => ({
    workingHours: { days, startMinute, endMinute },
  });
  for (const [request, reason] of [
    [{ firstDay: '2023-02-30' }, 'REPORT_PERIOD_INVALID'],
    [{ lastDay: 'yesterday' }, 'REPORT_PERIOD_INVALID'],
    [{ firstDay: '1999-12-31' }, 'REPORT_PERIOD_INVALID'],
    [{ firstDay: '2023-02-02', lastDay: '2023-02-01' }, 'REPORT_PERIOD_INVALID'],
    [{ firstDay: '2020-01-01', lastDay: '2021-01-01' }, 'REPORT_PERIOD_INVALID'],
    [hoursOf([], 0, 60), 'REPORT_HOURS_INVALID'],
    [hoursOf([7], 0, 60), 'REPORT_HOURS_INVALID'],
    [hoursOf([0], 60, 60), 'REPORT_HOURS_INVALID'],
    [hoursOf([0], 0, 1_441), 'REPORT_HOURS_INVALID'],
    [{ timeZone: 'Mars/Olympus' }, 'SCHEDULE_ZONE_UNKNOWN'],
    [{ schedule: 'missing' }, 'SCHEDULE_NOT_FOUND'],
  ] as const)
    await expectRefusal(report(request), reason);
  expect(await report({ firstDay: '2020-01-01', lastDay: '2020-12-31' })).toMatchObject({ rows: [] });
});

it('lets other requests run, and stops when the caller has gone', async () => {
  const { chat, create } = await start();
  await create('primary', [layerOf(['ann', 'ben'], { turnHours: 1 })]);
  const stop = new AbortController();
  setImmediate(() => stop.abort(new Error('gone')));
  const year = { firstDay: '2023-01-01', lastDay: '2023-12-31' };
  await expect(chat.onCallReports.get(operator, year, stop.signal)).rejects.toThrow('gone');
});

it('counts from the creation of a schedule, also if its name was used before', async () => {
  const { chat, clock, settingsOf, report } = await start();
  const { schedules } = chat.onCall;
  for (const hours of [2, 3]) {
    await schedules.create(operator, settingsOf('primary', [layerOf(['ann'])]));
    clock.now += hours * hour;
    expect((await report(november)).rows.map(({ seconds }) => totalOf(seconds))).toEqual([hours * 3_600]);
    expect((await report()).rows).toEqual([]);
    await schedules.delete(operator, 'primary');
  }
});

it("warns if past shifts follow today's people, because they were too many to store", async () => {
  const { store, clock, create, report } = await start();
  await create('primary', [layerOf(['ann'])]);
  const past = { until: clock.now - day, timeZone: 'UTC', layers: [], roster: null };
  await transact(store, (tx) => tx.put(tables.pastSettings.at('primary', past.until), past));
  expect((await report(november)).limits.incompleteSchedules).toEqual(['primary']);
  expect((await report({ firstDay: '2023-11-14' })).limits.incompleteSchedules).toEqual([]);
});
