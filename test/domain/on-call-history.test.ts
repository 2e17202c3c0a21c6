import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { tables } from '../../src/chat/tables/tables.js';
import { onCallTables } from '../../src/features/paging/on-call/tables.js';
import {
  restrictionPresets,
  scheduleLimits,
  type EditTiming,
  type Layer,
  type ScheduleSettings,
} from '../../src/model/content/on-call.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { expectRefusal, hour } from '../testkit/domain/urgent-group.js';

const day = 24 * hour;
/** Monday, 09:00 in Berlin. The clock starts on the Tuesday evening after it. */
const monday = Date.parse('2023-11-13T08:00Z');
const layer: Layer = { people: ['ann', 'ben'], start: '2023-10-30T09:00', turnHours: 168, restrictions: [] };
const primary: ScheduleSettings = { name: 'primary', timeZone: 'Europe/Berlin', layers: [layer], owners: [] };
const withPeople = (...people: string[]): ScheduleSettings => ({
  ...primary,
  layers: [{ ...layer, people }],
});

/** Ann is on call. No job runs, except in `watch`. */
async function start() {
  const { store, folder } = await storeInFolder();
  const { chat, clock, join } = await startChat({ store, isMyTurn: () => false });
  const people = { ann: await join('ann'), ben: await join('ben'), cat: await join('cat') };
  const { views, schedules } = chat.onCall;
  await chat.teams.create(operator, { name: 'ops', usernames: ['ben', 'cat'] });
  await schedules.create(operator, primary);
  const get = async () => (await views.get(operator, 'primary')).schedule;
  return {
    ...chat.onCall,
    ...people,
    chat,
    join,
    store,
    folder,
    clock,
    get,
    who: async (time?: number) => (await views.who('primary', time)).shifts.map((one) => one.username).join(),
    edit: async (settings: ScheduleSettings, timing?: EditTiming) =>
      schedules.update(operator, settings, (await get()).version, timing),
    watch: async () => {
      chat.onCall.watch.take(undefined);
      await chat.onCall.watch.round();
    },
    pastRows: async () => store.count(tables.pastSettings.range()),
  };
}

it('applies an edit at once, keeps the past, and stores nothing for an edit that changes no shift', async () => {
  const { clock, who, edit, pastRows, watch } = await start();
  await edit({ ...primary, owners: ['cat'] });
  await watch();
  expect(await pastRows()).toBe(0);
  await edit(withPeople('ann', 'ben', 'cat'));
  expect([await who(clock.now - 1), await who(), await pastRows()]).toEqual(['ann', 'cat', 1]);
});

it('applies an edit from its date without a job or a write, and says whose shifts change', async () => {
  const { chat, views, schedules, clock, who, edit, get, ann } = await start();
  const [effectiveTime, settings] = [monday + 7 * day, withPeople('cat', 'ben', 'ann')];
  expect((await get()).nextHandoff).toBe(effectiveTime);
  expect((await views.preview(operator, settings, {}, { effectiveTime })).changes).toEqual([
    { username: 'ben', time: effectiveTime },
    { username: 'cat', time: effectiveTime },
    { username: 'ann', time: effectiveTime + 7 * day },
  ]);
  await edit({ ...settings, owners: ['ann'] }, { effectiveTime });
  const before = await get();
  expect(before).toMatchObject({ layers: [layer], owners: ['ann'], planned: { effectiveTime } });
  const mentioned = async () => (await chat.teams.get(ann, 'primary')).members.map((one) => one.username);
  clock.now = effectiveTime - 1;
  expect(await mentioned()).toEqual(['ann']);
  clock.now += 1;
  expect([await mentioned(), await who(effectiveTime - 1)]).toEqual([['cat'], 'ann']);
  const after = await get();
  expect([after.layers, after.planned]).toEqual([settings.layers, undefined]);
  // A late cancellation would otherwise bring the old settings back.
  await expectRefusal(
    schedules.update(operator, before, before.version, { replacesPlanned: true }),
    'SCHEDULE_CHANGED',
  );
  clock.now += day;
  await edit(withPeople('ben'));
  expect([await who(effectiveTime - 1), await who(effectiveTime), await who()]).toEqual([
    'ann',
    'cat',
    'ben',
  ]);
});

it('discards a planned change only on request', async () => {
  const { clock, who, edit, get, pastRows } = await start();
  const effectiveTime = clock.now + day;
  await edit(withPeople('cat'), { effectiveTime });
  await edit(withPeople('cat'), { effectiveTime });
  await edit({ ...primary, owners: ['ben'] });
  await expectRefusal(edit(withPeople('ben')), 'SCHEDULE_CHANGE_PLANNED');
  await expectRefusal(edit(primary, { effectiveTime: effectiveTime + day }), 'SCHEDULE_CHANGE_PLANNED');
  await expectRefusal(
    edit(primary, { effectiveTime: clock.now + 732 * day }),
    'SCHEDULE_EFFECTIVE_TIME_INVALID',
  );
  expect(await who(effectiveTime)).toBe('cat');
  await edit(withPeople('ben'), { effectiveTime, replacesPlanned: true });
  expect(await who(effectiveTime)).toBe('ben');
  await edit(primary, { replacesPlanned: true });
  expect([await who(effectiveTime), (await get()).planned, await pastRows()]).toEqual(['ann', undefined, 0]);
});

it('keeps the past when an account is disabled or deleted, and when a team changes', async () => {
  const { chat, overrides, clock, who, edit, get, watch, ann } = await start();
  await edit({ ...primary, layers: ['ops', 'ann'].map((name) => ({ ...layer, people: [name] })) });
  const seen: [number, string][] = [];
  const after = async (change: () => Promise<unknown>) => {
    await change();
    await watch();
    seen.push([clock.now, await who()]);
    clock.now += hour;
  };
  await after(watch);
  await after(async () => chat.administration.disable(operator, { username: 'ben' }));
  await overrides.add(operator, 'primary', { username: 'ann', start: 0, end: clock.now + day });
  await edit(
    { ...(await get()), layers: [...(await get()).layers, { ...layer, people: ['ann'] }] },
    { effectiveTime: clock.now + day },
  );
  await after(watch);
  await after(async () => {
    const { version } = await get();
    await chat.accounts.delete(ann, { password });
    await expect.poll(async () => (await get()).version).toBe(version + 1);
  });
  await after(async () => chat.administration.enable(operator, { username: 'ben' }));
  await after(async () => chat.teams.update(operator, { name: 'ops', change: 'remove', usernames: ['cat'] }));
  await after(async () => chat.teams.delete(operator, 'ops'));
  expect(seen.map(([, names]) => names)).toEqual(['ann', 'ann', 'ann', 'cat', 'ben,cat', 'ben', '']);
  for (const [time, names] of seen)
    expect((await who(time)).split(',').sort().join()).toBe(names.replace('ann', '(deleted)'));
  expect((await get()).planned?.settings.layers.map(({ people }) => people)).toEqual([['ops'], [''], ['']]);
});

it('keeps the past before the job has noticed a change', async () => {
  const { chat, clock, who } = await start();
  clock.now += hour;
  const report = async () => (await chat.onCallReports.get(operator, { firstDay: '2023-11-01' })).rows;
  const before = await report();
  await chat.administration.disable(operator, { username: 'ann' });
  expect([await who(clock.now - 1), await who(), await report()]).toEqual(['ann', '', before]);
});

it("keeps the past shift of a deleted person's stand-in", async () => {
  const { chat, overrides, clock, who, edit, get, watch, ann } = await start();
  await overrides.add(operator, 'primary', {
    username: 'cat',
    replaces: 'ann',
    start: 0,
    end: clock.now + day,
  });
  await chat.accounts.delete(ann, { password });
  await expect.poll(async () => (await get()).version).toBe(2);
  await watch();
  clock.now += hour;
  expect(await who(clock.now - 1)).toBe('cat');
  await edit(withPeople('ben'));
  expect(await who(clock.now - 1)).toBe('cat');
});

it('keeps the order of a team in past shifts, because released clients show only the first person', async () => {
  const { chat, join, clock, who, edit } = await start();
  const usernames = ['ann', 'ben', 'cat', 'dan', 'eve', 'fay', 'gus'];
  for (const one of usernames.slice(3)) await join(one);
  await chat.teams.update(operator, { name: 'ops', change: 'set', usernames });
  await edit(withPeople('ops'));
  clock.now += hour;
  expect(await who(clock.now - 1)).toBe(usernames.join());
  await edit(primary);
  expect(await who(clock.now - 1)).toBe(usernames.join());
});

it('keeps the past at once when somebody is disabled who has no shifts left', async () => {
  const { chat, overrides, clock, who, pastRows } = await start();
  const first = clock.now;
  await overrides.add(operator, 'primary', { username: 'cat', start: 0, end: first + hour });
  clock.now += day;
  const { watch } = chat.onCall;
  await watch.round();
  await chat.administration.disable(operator, { username: 'cat' });
  await expect.poll(async () => watch.round().then(pastRows)).toBe(1);
  expect(await who(first)).toBe('cat');
});

it('drops past settings that are too old or too many, and all of them with the schedule', async () => {
  const { store, schedules, clock, who, edit, pastRows } = await start();
  const { historyDays, maxPastEntries } = scheduleLimits;
  const first = clock.now;
  await edit(withPeople('ben'));
  clock.now += (historyDays - 1) * day;
  await edit(withPeople('cat'));
  expect(await who(first - 1)).toBe('ann');
  clock.now += day;
  await edit(primary);
  expect([await who(first - 1), await pastRows()]).toEqual(['ben', 2]);
  const fill = async (count: number, people: number) => {
    const layers = [[Array.from({ length: people }, () => 'x'.repeat(22)), layer.start, 24, []] as const];
    for (let done = 0; done < count; done += 10)
      await transact(store, (tx) => {
        for (let until = clock.now + done + 1; until <= clock.now + done + 10; until++)
          tx.put(tables.pastSettings.at('primary', until), { until, timeZone: 'UTC', layers, roster: null });
      });
    clock.now += day;
  };
  await fill(maxPastEntries, 1);
  await edit(withPeople('cat'));
  expect(await pastRows()).toBe(maxPastEntries);
  await fill(50, 1_000);
  await edit(primary);
  expect(await pastRows()).toBe(46);
  await schedules.delete(operator, 'primary');
  expect([await pastRows(), await store.count(onCallTables.seenRoster.range())]).toEqual([0, 0]);
});

it('has the past, the plan and all options in backups and exports', async () => {
  const { chat, store, folder, views, overrides, clock, edit, watch } = await start();
  const options = {
    from: '2023-11-01T00:00',
    end: '2024-01-01T00:00',
    alongside: true,
    skipsUncovered: true,
  } as const;
  await edit({ ...primary, layers: [layer, { ...layer, people: ['ops'], ...options }] });
  await overrides.add(operator, 'primary', {
    username: 'ben',
    replaces: 'ann',
    start: 0,
    end: clock.now + day,
  });
  await chat.administration.disable(operator, { username: 'cat' });
  await watch();
  clock.now += hour;
  await edit(withPeople('ops'));
  await edit(
    { ...primary, timeZone: 'Asia/Tokyo', layers: [{ ...layer, ...options }] },
    { effectiveTime: clock.now + day },
  );
  const [exported, restored, imported] = [await exportText(store), await openStore(), await openStore()];
  await restoreText(restored, await backupOf(folder));
  await importText(imported, exported);
  const period = { start: monday - 7 * day, end: monday + 70 * day };
  for (const copy of [restored, imported]) {
    const { onCall } = (await startChat({ store: copy, clock })).chat;
    expect(await onCall.views.get(operator, 'primary', period)).toEqual(
      await views.get(operator, 'primary', period),
    );
  }
});

const name = fc.constantFrom('ann', 'ben', 'cat');
const hours = (max: number) => fc.nat(max).map((n) => n * hour);
const someLayer: fc.Arbitrary<Layer> = fc.record(
  {
    people: fc.array(fc.constantFrom('ann', 'ben', 'cat', 'ops', ''), { minLength: 1, maxLength: 4 }),
    start: fc.constantFrom('2023-10-30T09:00', '2023-11-10T00:00', '2023-11-20T17:30'),
    turnHours: fc.constantFrom(12, 24, 168),
    restrictions: fc.constantFrom([], ...Object.values(restrictionPresets)),
    from: fc.constant('2023-11-16T12:00'),
    end: fc.constant('2023-11-28T12:00'),
    alongside: fc.constant(true),
    skipsUncovered: fc.constant(true),
  },
  { requiredKeys: ['people', 'start', 'turnHours', 'restrictions'] },
);
const someEdit = fc.record({
  layers: fc.array(someLayer, { minLength: 1, maxLength: 3 }),
  timeZone: fc.constantFrom('Europe/Berlin', 'America/Vancouver'),
  // A negative delay is a date in the past.
  delay: fc.oneof(
    fc.constant(0),
    fc.integer({ min: -50, max: 100 }).map((n) => n * hour),
  ),
  replacesPlanned: fc.boolean(),
});
const someChange = fc.oneof(
  { arbitrary: someEdit, weight: 4 },
  fc.record({ username: name, replaces: fc.option(name, { nil: '' }), offset: hours(60), length: hours(90) }),
  fc.record({ removed: fc.integer({ min: 1, max: 2 }) }),
  fc.record({ members: fc.uniqueArray(name) }),
  fc.record({ isCatActive: fc.boolean() }),
);

it("changes neither the past nor anything before an edit's date", async () => {
  const { chat, views, schedules, overrides, clock, edit, get, watch } = await start();
  const first = clock.now;
  /** Who is on call in each half hour. */
  const timeline = async (end: number) => {
    const { shifts } = await views.get(operator, 'primary', { start: monday, end });
    return Array.from({ length: Math.ceil(((end - monday) / hour) * 2) }, (_, i) => {
      const time = monday + (i * hour) / 2;
      return shifts
        .flatMap((one) => (one.start <= time && time < one.end ? one.username : []))
        .sort()
        .join();
    });
  };
  let effective = 0;
  await fc.assert(
    fc.asyncProperty(
      fc.array(fc.tuple(hours(48), someChange), { minLength: 6, maxLength: 12 }),
      async (steps) => {
        await schedules.delete(operator, 'primary');
        clock.now = first;
        await chat.administration.enable(operator, { username: 'cat' });
        await schedules.create(operator, primary);
        for (const [wait, change] of steps) {
          clock.now += wait;
          const { now } = clock;
          const effectiveTime = now + ('delay' in change ? change.delay : 0);
          // Discarding a planned change undoes it from its own date on.
          const discarded = (await get()).planned?.effectiveTime ?? Infinity;
          const until = Math.max(now, Math.min(effectiveTime, discarded));
          const before = await timeline(until + 7 * day);
          try {
            if ('layers' in change) await edit({ ...primary, ...change }, { ...change, effectiveTime });
            else if ('removed' in change) await overrides.remove(operator, 'primary', change.removed);
            else if ('members' in change) {
              await chat.teams.update(operator, { name: 'ops', change: 'set', usernames: change.members });
              await watch();
            } else if ('isCatActive' in change) {
              await chat.administration[change.isCatActive ? 'enable' : 'disable'](operator, {
                username: 'cat',
              });
              await watch();
            } else {
              const start = now + change.offset - day;
              await overrides.add(operator, 'primary', { ...change, start, end: start + change.length });
            }
          } catch (error) {
            if (!(error instanceof ChatError && /^OVERRIDE_|_PLANNED$|_PERSON_INVALID$/.test(error.reason)))
              throw error;
          }
          const kept = await timeline(until);
          expect(kept).toEqual(before.slice(0, kept.length));
          if ((await timeline(until + 7 * day)).join(';') !== before.join(';')) effective += 1;
        }
      },
    ),
    { numRuns: 25, endOnFailure: true },
  );
  expect(effective).toBeGreaterThan(50);
});
