import { expect, it } from 'vitest';
import { readMonitors } from '../../src/features/paging/monitors/heartbeats.js';
import { monitorTables } from '../../src/features/paging/monitors/tables.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { hour, minute } from '../testkit/domain/bots.js';
import { runJobs, startMonitorWorld } from '../testkit/domain/monitors.js';
import { FaultyStore, dyingAfter } from '../testkit/store/faulty-store.js';

const missed = 'open 🔴 *Heartbeat missed: backup*';
const failed = 'open 🔴 *Heartbeat failed: backup*';
const failure = { kind: 'failed', exitCode: 23, log: 'No space left on device' } as const;
const nightly = { cron: '30 2 * * 1-5', timeZone: 'Europe/Berlin' };

async function called() {
  const world = await startMonitorWorld();
  const monitor = await world.addMonitor();
  await monitor.call();
  const excuses = async () =>
    (await world.messages())
      .filter(({ text }) => text.includes('excused'))
      .map(({ text }) => text.split('\n')[0]);
  return { ...world, ...monitor, excuses };
}

it('a run that starts and never ends pages after the grace time, however often it starts', async () => {
  const { call, after, shown, clock, messages } = await called();
  await call('started');
  expect(await shown()).toMatchObject({ startTime: clock.now, deadline: clock.now + 5 * minute });
  expect(await after(5 * minute)).toEqual([]);
  await call('started');
  expect(await after(5_000)).toEqual([missed]);
  expect((await messages())[0]?.text).toContain("didn't report its end");
  await call('started');
  expect(await after(0)).toEqual([missed]);
});

it('the end of a run cancels its deadline, also right after another call', async () => {
  const { call, after, shown } = await called();
  await call('started');
  await call();
  expect([await after(hour), (await shown())?.startTime]).toEqual([[], undefined]);
});

it("a failure's alert has its exit code and log, and the monitor's copy is erased and never exported", async () => {
  const { call, after, messages, store, addNode } = await called();
  await call(failure);
  expect(await exportText(store)).not.toContain(failure.log);
  const erased: unknown[] = [];
  const watched = new FaultyStore(store, (_, { writes }) => {
    for (const write of writes)
      if (write.type === 'put' && monitorTables.heartbeat.has(write.key)) erased.push(write.erase);
    return 'done';
  });
  expect(await after(0, await addNode(watched))).toEqual([failed]);
  expect((await messages())[0]?.text).toMatch(/exit code: 23\n```\nNo space left on device\n```$/);
  expect([erased, (await readMonitors(store))[0]?.log]).toEqual([[true], '']);
});

it('a failure after a missed beat adds its log to the alert', async () => {
  const { call, after, messages } = await called();
  await after(2 * hour);
  await call(failure);
  expect(await after(0)).toEqual([missed]);
  expect((await messages())[0]?.text).toContain(failure.log);
});

it('a job that keeps failing has one alert, which shows its latest log', async () => {
  const { call, after, messages, chat, ann } = await called();
  for (let run = 1; run <= 105; run += 1) {
    await call({ ...failure, log: `run ${run}` });
    await after(minute);
  }
  expect([await after(0), await chat.notices.list(ann)]).toEqual([[failed], []]);
  expect((await messages())[0]?.text).toContain('run 105');
});

it('a cron monitor expects each run, also from a clock that is a little ahead, and none on the weekend', async () => {
  const { addMonitor, clock, after } = await startMonitorWorld();
  const friday = Date.parse('2027-03-26T01:30Z');
  const monday = Date.parse('2027-03-29T00:30Z');
  clock.now = friday - 2 * hour;
  const { call, shown } = await addMonitor('backup', nightly);
  expect(await shown()).toMatchObject({ ...nightly, periodSeconds: 259_200, deadline: friday + 5 * minute });
  clock.now = friday - 3_000;
  await call();
  expect(await after(monday + 5 * minute - clock.now)).toEqual([]);
  expect(await after(5_000)).toEqual([missed]);
});

it('downtime excuses the run of a cron monitor that it overlaps, and the next run pages', async () => {
  const { addMonitor, clock, after } = await startMonitorWorld();
  clock.now = Date.parse('2027-03-25T00:00Z');
  const { shown } = await addMonitor('backup', nightly);
  clock.now += 2 * hour;
  expect(await after(0)).toEqual([]);
  expect(await shown()).toMatchObject({ excusedCount: 1, deadline: Date.parse('2027-03-26T01:35Z') });
  expect(await after(24 * hour)).toEqual([missed]);
});

it('a cron line survives edits by older clients and an export', async () => {
  const { chat, ann, target, store } = await called();
  const update = async (change: object) => chat.heartbeats.update(ann, { ...target, ...change });
  await expect(update({ cron: '0 0 30 2 *' })).rejects.toMatchObject({ reason: 'HEARTBEAT_CRON_INVALID' });
  const { periodSeconds } = await update(nightly);
  expect(await update({ periodSeconds, graceSeconds: 60 })).toMatchObject(nightly);
  const [text, copy] = [await exportText(store), await openStore()];
  await importText(copy, text);
  expect(await readMonitors(copy)).toMatchObject([nightly]);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  expect((await update({ periodSeconds: 60 })).cron).toBeUndefined();
});

it('downtime during a run excuses its end, and downtime before its start does not', async () => {
  const { call, after, clock, excuses } = await called();
  await after(0);
  await call('started');
  clock.now += minute;
  expect([await after(6 * minute), (await excuses()).length]).toEqual([[], 1]);
  clock.now += 52 * minute;
  await after(5_000);
  await call('started');
  expect(await after(6 * minute)).toEqual([missed]);
});

it('one message without a page names all monitors that a downtime excuses', async () => {
  const { addMonitor, after, pass, clock, excuses } = await called();
  pass(minute);
  const late = await addMonitor('sync');
  await late.call();
  await (await addMonitor('weekly', { periodSeconds: 604_800 })).call();
  await (await addMonitor('patient', { graceSeconds: 1_200 })).call();
  clock.now += 62 * minute;
  for (const time of [3 * minute, minute, 20 * minute]) expect(await after(time)).toEqual([]);
  expect(await late.shown()).toMatchObject({ excusedCount: 1 });
  expect(await excuses()).toEqual(['⚪ *Heartbeat excused: backup, sync, patient*']);
});

it.each([0, 1, 2, 3])(
  'a leader that dies after %i commits leaves one report of an excuse',
  async (commits) => {
    const { after, addNode, store, clock, excuses } = await called();
    clock.now += 66 * minute;
    await runJobs(await addNode(dyingAfter(store, commits))).catch(() => undefined);
    expect([await after(5_000), await excuses()]).toEqual([[], ['⚪ *Heartbeat excused: backup*']]);
  },
);
