import { expect, it } from 'vitest';
import { monitorTables } from '../../src/features/paging/monitors/tables.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { hour, minute } from '../testkit/domain/bots.js';
import { callMonitor, runJobs, startMonitorWorld } from '../testkit/domain/monitors.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { FaultyStore, dyingAfter } from '../testkit/store/faulty-store.js';

const missed = 'open 🔴 *Heartbeat missed: backup*';
const recovered = 'resolved 🟢 *Heartbeat recovered: backup*';
/** From a call to the page. */
const patience = hour + 5 * minute + 5_000;

async function called() {
  const world = await startMonitorWorld();
  const monitor = await world.addMonitor();
  await monitor.call();
  return { ...world, ...monitor };
}

it('a missed beat pages once, and the next call resolves it', async () => {
  const { after, call, shown, clock, messages } = await called();
  expect(await shown()).toMatchObject({ state: 'up', deadline: clock.now + 65 * minute, canManage: false });
  expect(await after(patience - 1)).toEqual([]);
  expect(await shown()).toMatchObject({ state: 'late' });
  expect(await after(1)).toEqual([missed]);
  expect(await after(3 * hour)).toEqual([missed]);
  expect(await shown()).toMatchObject({ state: 'down', failed: false });
  await call();
  expect(await after(0)).toEqual([recovered]);
  expect(await after(patience)).toEqual([recovered, missed]);
  expect(await messages()).toHaveLength(2);
});

it('a monitor that is never called pages', async () => {
  const { addMonitor, after, messages } = await startMonitorWorld();
  const { shown } = await addMonitor();
  expect([await after(hour), (await shown())?.state]).toEqual([[], 'waiting']);
  expect(await after(patience - hour)).toEqual([missed]);
  expect((await messages())[0]?.text).toContain('never been called');
});

it('a failure pages at once, and is posted even if it is over before the job runs', async () => {
  const { after, call } = await called();
  await call('failed');
  expect(await after(0)).toEqual(['open 🔴 *Heartbeat failed: backup*']);
  await call();
  await after(0);
  await call('failed');
  await call();
  expect(await after(0)).toEqual([recovered, recovered]);
});

it('a flood costs few writes and causes no page, and a job that flaps stays down', async () => {
  const { after, call, pass, store, addNode, shown } = await called();
  const counted = new FaultyStore(store, () => 'done');
  const node = await addNode(counted);
  const before = counted.commits;
  for (let second = 0; second < 14; second += 1) {
    pass(1_000);
    await Promise.all(Array.from({ length: 30 }, async () => call('alive', node)));
  }
  expect(counted.commits - before).toBe(2);
  expect(await after(hour + 5 * minute)).toEqual([]);
  for (let i = 0; i < 10; i += 1) await call('failed').then(async () => call());
  await call('failed');
  await expect(call()).rejects.toMatchObject({ reason: 'BOT_TOO_FAST' });
  expect(await shown()).toMatchObject({ state: 'down' });
});

it.each([0, 1, 2, 3, 4, 5, 6])('a leader that dies after %i commits leaves one message', async (commits) => {
  const { after, call, pass, store, addNode, messages } = await called();
  const [first, second] = [
    await addNode(dyingAfter(store, commits)),
    await addNode(dyingAfter(store, commits)),
  ];
  pass(patience);
  await runJobs(first).catch(() => undefined);
  expect(await after(0)).toEqual([missed]);
  await call();
  await runJobs(second).catch(() => undefined);
  expect([await after(0), (await messages()).length]).toEqual([[recovered], 1]);
});

it.each(['restart', 'lost majority', 'suspension'])(
  'a %s excuses the beat that it overlaps',
  async (fault) => {
    const { chat, after, pass, addNode, cluster, clock, shown } = await called();
    pass(59 * minute);
    cluster.isReady = fault !== 'lost majority';
    if (fault === 'suspension') clock.now += 2 * minute;
    else pass(2 * minute);
    cluster.isReady = true;
    const leader = fault === 'restart' ? await addNode() : chat;
    expect(await after(5 * minute, leader)).toEqual([]);
    expect(await shown()).toMatchObject({ state: 'late', excusedCount: 1 });
    expect(await after(59 * minute, leader)).toEqual([]);
    expect(await after(5_000, leader)).toEqual([missed]);
  },
);

it('an earlier restart and a change of leader excuse nothing', async () => {
  const { after, pass, addNode } = await called();
  pass(54 * minute);
  const restarted = await addNode();
  expect(await after(7 * minute)).toEqual([]);
  expect(await after(5 * minute, restarted)).toEqual([missed]);
});

it('a long outage is one excuse, and repeated restarts do not hide a dead job', async () => {
  const { after, pass, addNode, clock, messages } = await called();
  clock.now += 10 * hour + 6 * minute;
  expect(await after(0, await addNode())).toEqual([]);
  pass(hour);
  expect(await after(0, await addNode())).toEqual([]);
  pass(hour);
  expect(await after(0, await addNode())).toEqual([missed]);
  expect((await messages())[0]?.text).toContain('Heartbeat excused');
  expect((await messages()).at(-1)?.text).toContain('calls may have been lost');
});

it('a clock that was ahead does not silence a monitor', async () => {
  const { after, call, clock } = await called();
  clock.now += 1_000 * hour;
  await call();
  clock.now -= 1_000 * hour;
  expect(await after(1_000)).toEqual([]);
  expect(await after(patience)).toEqual([missed]);
});

it.each(['archived', 'urgentOff', 'senderRemoved'])(
  'the owners are told if it cannot page: %s',
  async (problem) => {
    const { chat, ann, id, after, shown, target } = await called();
    const [bot] = await chat.bots.list(ann, id);
    if (problem === 'archived')
      await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, true);
    else if (problem === 'senderRemoved')
      await chat.bots.remove(ann, { conversationId: id, name: bot?.username ?? '' });
    else await chat.escalationPolicies.set(ann, id, { senders: 'nobody', repeatSeconds: 120, steps: [] });
    expect(await shown()).toMatchObject({ problem });
    expect(await after(patience)).toEqual([]);
    expect(await chat.notices.list(ann)).toMatchObject([{ kind: 'monitor-unpaged', count: 1 }]);
    if (problem !== 'senderRemoved') return;
    await chat.heartbeats.update(ann, { ...target, paused: false });
    expect(await after(0)).toEqual([missed]);
  },
);

it('pausing and deleting resolve the alert, and a replaced URL stops working', async () => {
  const { chat, ann, store, after, call, shown, target } = await called();
  await after(patience);
  await chat.heartbeats.update(ann, { ...target, paused: true });
  await call('failed');
  const paused = 'resolved ⚪ *Monitor paused: backup*';
  expect([await after(5 * hour), (await shown())?.state]).toEqual([[paused], 'paused']);
  await chat.heartbeats.update(ann, { ...target, paused: false });
  expect(await after(patience)).toEqual([paused, missed]);
  await chat.heartbeats.replaceUrl(ann, target);
  await expect(call()).rejects.toMatchObject({ reason: 'HEARTBEAT_NOT_FOUND' });
  await chat.heartbeats.delete(ann, target);
  expect(await after(0)).toEqual([paused, 'resolved ⚪ *Monitor deleted: backup*']);
  expect(await store.count(monitorTables.heartbeat.range())).toBe(0);
});

it('a request that arrives after its retry leaves the new URL alone', async () => {
  const { chat, ann, shown, target } = await called();
  const request = { ...target, urlVersion: (await shown())?.urlVersion ?? '' };
  const token = await chat.heartbeats.replaceUrl(ann, request);
  await expect(chat.heartbeats.replaceUrl(ann, request)).rejects.toMatchObject({
    reason: 'HEARTBEAT_URL_CHANGED',
  });
  await expect(callMonitor(chat, token)).resolves.toBeUndefined();
});

it('of two overlapping replacements without a version, only one returns a URL', async () => {
  const { chat, ann, target } = await called();
  const both = await Promise.allSettled([1, 2].map(async () => chat.heartbeats.replaceUrl(ann, target)));
  expect(both.filter(({ status }) => status === 'rejected')).toMatchObject([
    { reason: { reason: 'HEARTBEAT_URL_CHANGED' } },
  ]);
});

it('only owners change monitors, only members see them, and they go with their channel', async () => {
  const { chat, ann, ben, id, join, store, settings, target, call } = await called();
  const create = async (change: object, caller = ann) =>
    chat.heartbeats.create(caller, { ...settings, ...change });
  await expect(create({}, ben)).rejects.toMatchObject({ reason: 'OWNERS_ONLY' });
  await expect(chat.heartbeats.replaceUrl(ben, target)).rejects.toMatchObject({ reason: 'OWNERS_ONLY' });
  await expect(create({ name: 'Backup' })).rejects.toMatchObject({ reason: 'HEARTBEAT_NAME_TAKEN' });
  await expect(create({ name: 'for @ben' })).rejects.toMatchObject({ reason: 'HEARTBEAT_NAME_INVALID' });
  await expect(create({ periodSeconds: 9 })).rejects.toMatchObject({ reason: 'HEARTBEAT_TIMES_INVALID' });
  expect(await chat.heartbeats.list(await join('cleo'))).toEqual([]);
  await chat.groups.delete(ann, id);
  await expect(call()).rejects.toMatchObject({ reason: 'HEARTBEAT_NOT_FOUND' });
  await runJobs(chat);
  expect(await store.count(monitorTables.heartbeat.range())).toBe(0);
});

it.each(['restore', 'import'])(
  'monitors and windows survive a %s, which excuses the lost beats',
  async (way) => {
    const { store, folder } = await storeInFolder();
    const { chat, ann, clock, conversationId, addMonitor } = await startMonitorWorld(store);
    const { call, token } = await addMonitor();
    await call();
    const times = { startTime: clock.now + 24 * hour, durationSeconds: 60 };
    await chat.alertWindows.start(ann, {
      conversationId,
      id: 'w',
      source: { kind: 'channel', id: '' },
      ...times,
    });
    const copy = await openStore();
    if (way === 'restore') await restoreText(copy, await backupOf(folder), { now: () => clock.now });
    else await importText(copy, await exportText(store));
    expect(bodyOf(await exportText(copy))).toEqual(bodyOf(await exportText(store)));
    const next = (
      await startChat({ store: copy, clock: { now: clock.now + 5 * hour }, isMyTurn: () => false })
    ).chat;
    await runJobs(next);
    expect(await next.heartbeats.list(ann)).toMatchObject([{ state: 'late', excusedCount: 1 }]);
    await callMonitor(next, token);
    expect(await next.alertWindows.list(ann)).toMatchObject([{ id: 'w', creator: 'ann', active: false }]);
  },
);

it('the channel hears once who paused, resumed or deleted a monitor', async () => {
  const { chat, ann, id, texts, target, addMonitor } = await called();
  for (const paused of [true, true, false, false]) await chat.heartbeats.update(ann, { ...target, paused });
  for (let i = 0; i < 2; i += 1) await chat.heartbeats.delete({ ...ann, silenced: true }, target);
  expect(await texts()).toEqual([
    expect.stringContaining("🔧 Paused the heartbeat monitor backup. It won't page"),
    expect.stringContaining('🔧 Resumed the heartbeat monitor backup.'),
    expect.stringContaining('ann deleted the heartbeat monitor backup.'),
  ]);
  const other = await addMonitor();
  await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, true);
  await chat.heartbeats.delete(ann, other.target);
  expect(await chat.heartbeats.list(ann)).toEqual([]);
});

it('another failure pages again only after a person has resolved the alert', async () => {
  const { chat, ben, after, call, pass, messages } = await called();
  const states = async () => {
    pass(minute);
    await call('failed');
    return (await after(0)).map((one) => one.split(' ')[0]);
  };
  await states();
  const [page = expect.fail()] = await messages();
  await chat.urgent.acknowledge(ben, page);
  expect(await states()).toEqual(['acknowledged']);
  await chat.urgent.resolve(ben, page);
  expect(await states()).toEqual(['resolved', 'open']);
  await call();
  expect((await after(0)).at(-1)).toMatch(/^resolved/);
});

it('a further missed beat pages again only after a person has resolved the alert', async () => {
  const { chat, ben, after, call, messages } = await called();
  const states = async (time: number) => (await after(time)).map((one) => one.split(' ')[0]);
  await after(patience);
  const [page = expect.fail()] = await messages();
  await chat.urgent.acknowledge(ben, page);
  expect(await states(hour)).toEqual(['acknowledged']);
  await chat.urgent.resolve(ben, page);
  expect(await states(hour - 1)).toEqual(['resolved']);
  expect(await states(1)).toEqual(['resolved', 'open']);
  expect(await states(2 * hour)).toEqual(['resolved', 'open']);
  await call();
  expect(await states(0)).toEqual(['resolved', 'resolved']);
});

it('the audit log has each change of a monitor or a window, and no refused or repeated one', async () => {
  const { chat, ann, conversationId, settings, target } = await called();
  await expect(chat.heartbeats.create(ann, settings)).rejects.toMatchObject({
    reason: 'HEARTBEAT_NAME_TAKEN',
  });
  const window = {
    conversationId,
    id: 'w',
    source: { kind: 'channel', id: '' },
    durationSeconds: 60,
  } as const;
  for (const change of [
    async () => chat.heartbeats.update(ann, { ...target, periodSeconds: 60 }),
    async () => chat.heartbeats.update(ann, { ...target, paused: true }),
    async () => chat.heartbeats.update(ann, { ...target, paused: false }),
    async () => chat.alertWindows.start(ann, window),
    async () => chat.alertWindows.end(ann, window),
  ])
    await change().then(change);
  await chat.heartbeats.replaceUrl(ann, target);
  await chat.heartbeats.delete(ann, target);
  const query = { username: 'ann', actsOnly: true, pageSize: 0, pageToken: '' };
  const entries = (await chat.auditLog.list(operator, query)).items.filter(({ action }) =>
    /^(monitor|window)/.test(action),
  );
  expect(entries.map(({ action }) => action).reverse()).toEqual([
    ...['monitor.create', 'monitor.edit', 'monitor.pause', 'monitor.resume'],
    ...['window.start', 'window.end', 'monitor.replace-url', 'monitor.delete'],
  ]);
  expect(entries[0]).toMatchObject({ actor: 'ann', after: 'backup (period 60s, grace 300s)' });
});
