import { expect, it } from 'vitest';
import { transact } from '../../src/chat/store-access/transaction.js';
import { tables } from '../../src/chat/tables/tables.js';
import { scheduleLimits, type Layer, type ScheduleSettings } from '../../src/model/content/on-call.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { openStore } from '../testkit/data/transfer.js';
import { actorOf, operator } from '../testkit/domain/admin.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { expectRefusal, hour } from '../testkit/domain/urgent-group.js';

const layer: Layer = { people: ['ann', 'ben'], start: '2023-11-13T09:00', turnHours: 24, restrictions: [] };
const primary: ScheduleSettings = { name: 'primary', timeZone: 'Europe/Berlin', layers: [layer], owners: [] };

async function start() {
  const { store, folder } = await storeInFolder();
  const { chat, clock, join } = await startChat({ store, policyDelay: 1, isMyTurn: () => false });
  const [ann, ben] = [await join('ann'), await join('ben')];
  await chat.onCall.schedules.create(actorOf(ann), primary);
  const shift = { username: 'ann', start: clock.now, end: clock.now + hour };
  return { store, folder, clock, ann, ben, shift, ...chat.onCall };
}

it('restores schedules, overrides, reminders, feeds and reserved names from a backup', async () => {
  const { folder, clock, ann, ben, shift, views, schedules, overrides, settings } = await start();
  await overrides.add(operator, 'primary', shift);
  await settings.setReminder(ben, 30);
  const path = await settings.createFeed(ben, 'primary');
  await schedules.create(actorOf(ann), { ...primary, name: 'old' });
  await schedules.delete(operator, 'old');
  const copy = await openStore();
  await restoreText(copy, await backupOf(folder));
  const { onCall } = (await startChat({ store: copy, clock })).chat;
  expect(await onCall.views.get(operator, 'primary')).toEqual(await views.get(operator, 'primary'));
  expect(await onCall.settings.get(ben)).toEqual(await settings.get(ben));
  expect(await onCall.feeds.find(path)).toEqual({ accountId: ben.accountId, schedule: 'primary' });
  const next = { ...shift, username: 'ben' };
  expect(await onCall.overrides.add(operator, 'primary', next)).toMatchObject({ id: 2 });
  const old = { ...primary, name: 'old' };
  await expectRefusal(onCall.schedules.create(actorOf(ben), old), 'SCHEDULE_NAME_RESERVED');
  await onCall.schedules.create(actorOf(ann), old);
});

it('accepts settings up to each limit, and refuses more', async () => {
  const { schedules, settings, overrides, clock, ann, shift } = await start();
  const { maxLayers, maxTurns, maxTurnHours, maxWindows, maxOwners } = scheduleLimits;
  const people = (length: number) => Array.from({ length }, () => 'ann');
  const windows = (length: number) => Array.from({ length }, (_, i) => [i * 120, i * 120 + 60] as const);
  const full = {
    ...layer,
    people: people(maxTurns),
    turnHours: maxTurnHours,
    restrictions: windows(maxWindows),
  };
  const layers = Array.from({ length: maxLayers }, () => full);
  for (const [change, reason] of [
    [{ layers: [...layers, full] }, 'SCHEDULE_LAYERS_INVALID'],
    [{ layers: [{ ...full, people: people(maxTurns + 1) }] }, 'SCHEDULE_LAYERS_INVALID'],
    [{ layers: [{ ...full, turnHours: maxTurnHours + 1 }] }, 'SCHEDULE_LAYERS_INVALID'],
    [{ layers: [{ ...full, turnHours: 0 }] }, 'SCHEDULE_LAYERS_INVALID'],
    [{ layers: [{ ...full, restrictions: windows(maxWindows + 1) }] }, 'SCHEDULE_RESTRICTIONS_INVALID'],
    [{ owners: people(maxOwners + 1) }, 'SCHEDULE_OWNERS_TOO_MANY'],
  ] as const)
    await expectRefusal(schedules.update(operator, { ...primary, ...change }, 1), reason);
  const end = clock.now + scheduleLimits.maxOverrideDays * 24 * hour;
  await expectRefusal(
    overrides.add(operator, 'primary', { ...shift, end: end + 1 }),
    'OVERRIDE_PERIOD_INVALID',
  );
  await overrides.add(operator, 'primary', { ...shift, end });
  await schedules.update(operator, { ...primary, layers, owners: people(maxOwners) }, 1);
  await expectRefusal(settings.setReminder(ann, scheduleLimits.maxLeadMinutes + 1), 'SHIFT_REMINDER_INVALID');
});

it('limits overrides, schedules and the names that a member reserves', async () => {
  const { store, schedules, overrides, views, clock, ann, ben, shift } = await start();
  const { maxOverrides, maxSchedules, maxNamesPerCreator } = scheduleLimits;
  const fill = async (schedulesToAdd: number) =>
    transact(store, async (tx) => {
      const row = await tx.readRow(tables.schedule.at('primary'));
      if (!row) throw new Error('no schedule');
      for (let i = 1; i <= schedulesToAdd; i++)
        tx.put(tables.schedule.at(`s${i}`), { ...row.record, name: `s${i}` });
      return row;
    });
  const row = await fill(maxSchedules - 3);
  for (let number = 1; number < maxOverrides; number++)
    await transact(store, (tx) => {
      const record = { number, accountId: ann.accountId, start: shift.start, end: shift.end };
      tx.put(tables.override.at('primary', shift.end, number), record);
      tx.put(tables.schedule.at('primary'), { ...row.record, lastOverride: number });
      if (number < maxNamesPerCreator)
        tx.put(tables.scheduleCreator.at(`old${number}`), { accountId: ann.accountId });
    });
  await overrides.add(operator, 'primary', { ...shift, username: 'ben' });
  await expectRefusal(overrides.add(operator, 'primary', shift), 'OVERRIDES_TOO_MANY');
  clock.now = shift.end;
  await overrides.add(operator, 'primary', { ...shift, end: shift.end + hour });
  expect((await views.get(operator, 'primary')).overrides).toHaveLength(1);
  await expectRefusal(schedules.create(actorOf(ann), { ...primary, name: 'one' }), 'SCHEDULES_TOO_MANY');
  for (const name of ['one', 'two']) await schedules.create(actorOf(ben), { ...primary, name });
  await expectRefusal(schedules.create(operator, { ...primary, name: 'three' }), 'SCHEDULES_TOO_MANY');
});
