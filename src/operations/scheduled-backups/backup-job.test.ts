import { once } from 'node:events';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { MemoryStore } from '../../../test/testkit/store/memory-store.js';
import { tables } from '../../chat/tables/tables.js';
import { raiseSchema } from '../../chat/store-access/schema.js';
import { scheduleConditions } from './backup-conditions.js';
import { BackupJob, type BackupJobOptions } from './backup-job.js';
import { emptyRecord, scheduleTable } from './schedule-record.js';

const hour = 3_600_000;
const keep = { last: 1, daily: 0, weekly: 0, monthly: 0 };

type Local = Pick<BackupJobOptions, 'isGone'> & Pick<BackupJobOptions['config'], 'local'>;

async function setUp({ ready = true } = {}) {
  const store = new MemoryStore();
  const put = async (key: Uint8Array, value: Uint8Array) =>
    store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  const addAccount = async () => put(tables.account.key('ann'), Buffer.from('x'));
  if (ready) await Promise.all([addAccount(), raiseSchema(store)]);
  const world = { time: Date.parse('2030-01-01T12:00Z'), elapsed: 0, attempts: [] as string[] };
  const nodes: {
    job: BackupJob;
    polls: number;
    busy: boolean;
    target: 'works' | 'fails' | 'hangs' | 'full' | 'lacks' | 'unmounted';
  }[] = [];
  const start = (nodeId: string, recipients = ['age1'], { local, ...more }: Local = {}) => {
    const job = new BackupJob({
      config: {
        target: { folder: '/b' },
        recipients,
        interval: 24 * hour,
        timeOfDay: 3 * hour,
        keep,
        ...(local && { local }),
      },
      ...more,
      store,
      nodeId,
      node: { alone: false, leads: nodeId === 'leader' },
      pollInterval: 1,
      now: () => world.time,
      elapsed: () => world.elapsed,
      logger: pino({ level: 'silent' }),
      observer: { onStart: () => undefined, onRun: () => void (node.polls += 1) },
      take: async (signal) => {
        const snapshot = String(world.attempts.push(nodeId));
        node.busy = node.target === 'hangs';
        if (node.busy) await once(signal, 'abort');
        const taken = { snapshot, target: '/b', time: world.time, writtenBytes: 1, unreadable: 0 };
        if (node.target === 'lacks') return { taken: { ...taken, unreadable: 1 }, error: 'lacks a pack' };
        if (node.target === 'unmounted') return { taken, onDataDisk: true };
        if (node.target === 'full') return { error: 'no room', skipped: true };
        return node.target === 'works' ? { taken } : { error: 'no space' };
      },
    });
    const node: (typeof nodes)[number] = { job, polls: 0, busy: false, target: 'works' };
    nodes.push(node);
    onTestFinished(async () => job.close());
    job.start();
    return node;
  };
  const settle = async () => {
    for (const node of nodes) node.polls = 0;
    await eventually('all have looked', () => nodes.every(({ polls, busy }) => busy || polls > 12));
  };
  const pass = async (...steps: number[]) => {
    for (const step of [0, ...steps]) {
      world.time += step;
      world.elapsed += step;
      await settle();
    }
  };
  const conditionsOf = ({ job: { facts } }: (typeof nodes)[number]) =>
    (facts ? scheduleConditions(facts, world.time) : []).map(({ id, severity }) => `${id} ${severity}`);
  return { store, put, addAccount, world, start, pass, conditionsOf };
}

it('takes one backup soon, one at each time of day, and one for all that were missed', async () => {
  const { world, start, pass } = await setUp();
  for (const id of ['leader', 'a', 'b']) start(id);
  await pass(2_000, 14 * hour, 10_000);
  expect(world.attempts).toEqual([expect.stringMatching(/^[ab]$/)]);
  await pass(hour, 100 * hour, 10_000);
  expect(world.attempts).toEqual(Array(3).fill(world.attempts[0]));
});

it('lets another node try after a failure, and backs off', async () => {
  const { world, start, pass } = await setUp();
  const [a, leader] = [start('a'), start('leader')];
  a.target = leader.target = 'fails';
  await pass(2_000, 4_000, 20_000, 20_000);
  expect(world.attempts).toEqual(['a', 'leader']);
  expect(a.job.schedule).toMatchObject({ failures: 2, lastFailure: { nodeId: 'leader', error: 'no space' } });
  leader.target = 'works';
  await pass(60_000, 6_000, 6_000);
  expect(a.job.schedule).toMatchObject({ failures: 0, lastSuccess: { nodeId: 'leader' } });
});

it('takes over from a silent node', async () => {
  const { world, start, pass, put } = await setUp();
  await put(scheduleTable.key(), scheduleTable.encode({ ...emptyRecord, holder: 'dead' }));
  const { job } = start('a');
  await pass(29_000);
  expect(world.attempts).toEqual([]);
  await pass(1_000);
  expect(job.schedule).toMatchObject({ lastSuccess: { nodeId: 'a' }, lastFailure: { nodeId: 'dead' } });
});

it('leaves a long backup to its node, until that stops', async () => {
  const { world, start, pass } = await setUp();
  const [a, leader] = [start('a'), start('leader')];
  a.target = 'hangs';
  await pass(2_000, 10_000, 10_000, 10_000, 10_000);
  expect(world.attempts).toEqual(['a']);
  await a.job.close();
  await pass(4_000);
  expect(world.attempts).toEqual(['a', 'leader']);
  expect(leader.job.schedule?.lastFailure).toBeUndefined();
});

it('takes one backup for a new recipient, and one after a clock that was ahead', async () => {
  const { world, start, pass } = await setUp();
  start('a');
  await pass(2_000);
  start('b', ['age1new']);
  await pass(10_000, 10_000, 10_000);
  expect(world.attempts).toEqual(['a', 'b']);
  world.time -= 1_000 * hour;
  await pass(10_000);
  expect(world.attempts).toHaveLength(3);
});

it('writes nothing for an empty service, or during a restore', async () => {
  const { store, put, addAccount, start } = await setUp({ ready: false });
  const { job } = start('a');
  expect((await job.takeNow()).error).toContain('no accounts');
  await addAccount();
  await put(
    tables.importMarker.key(),
    tables.importMarker.encode({ state: 'unfinished', file: '', run: '', line: 0 }),
  );
  await raiseSchema(store);
  expect((await job.takeNow()).error).toContain('restore');
  expect((await store.read([{ key: scheduleTable.key() }])).results).toEqual([[]]);
});

it('retries a backup that an operator asked for', async () => {
  const { start, pass } = await setUp();
  const a = start('a');
  await pass(2_000);
  a.target = 'fails';
  expect(await a.job.takeNow()).toEqual({ error: 'no space' });
  a.target = 'works';
  await pass(60_000, 6_000);
  expect(a.job.schedule?.failures).toBe(0);
});

it('takes no daily snapshot in the first hour, and writes nothing between two', async () => {
  const { store, world, start, pass } = await setUp();
  let isGone = false;
  const { job } = start('a', [], {
    local: { firstTime: world.time + hour },
    isGone: (name) => isGone && name === '1',
  });
  const revision = async () => (await store.read([])).revision;
  const atStart = await revision();
  await pass(hour - 10_000, 9_000);
  expect([world.attempts, await revision()]).toEqual([[], atStart]);
  await pass(1_000, 2_000);
  expect(job.schedule).toMatchObject({ local: true, verifiedTime: world.time });
  const afterFirst = await revision();
  await pass(10 * hour, 10_000);
  expect([world.attempts, await revision()]).toEqual([['a'], afterFirst]);
  isGone = true;
  await pass(1_000);
  expect(world.attempts).toEqual(['a', 'a']);
});

it('replaces the daily snapshots of a node that has left the cluster', async () => {
  const { world, start, pass } = await setUp();
  const members = new Set(['a', 'leader']);
  const options: Local = { local: { firstTime: 0 }, isGone: (_, nodeId) => !members.has(nodeId) };
  const first = start('a', [], options);
  await pass(2_000);
  const { job } = start('leader', [], options);
  await pass(10_000);
  expect(world.attempts).toEqual(['a']);
  await first.job.close();
  first.busy = true;
  members.delete('a');
  await pass(4_000, 10_000);
  expect(world.attempts).toEqual(['a', 'leader']);
  expect(job.schedule?.lastSuccess?.nodeId).toBe('leader');
});

it('counts no daily snapshot as a configured backup, and lets that go first', async () => {
  const { world, start, pass } = await setUp();
  const local = start('local', [], { local: { firstTime: 0 } });
  await pass(2_000);
  const configured = start('configured');
  await pass();
  expect(configured.job.schedule?.lastSuccess).toBeUndefined();
  await pass(2_000, 16 * hour, 10_000, 24 * hour, 10_000);
  expect(world.attempts).toEqual(['local', 'configured', 'configured', 'configured']);
  expect(local.job.schedule?.lastSuccess).toBeUndefined();
});

it('reports failures after an hour, and no backup at all after two, also after a restart', async () => {
  const { start, pass, conditionsOf } = await setUp();
  const a = start('a');
  a.target = 'fails';
  await pass(2_000, hour - 10_000);
  expect(conditionsOf(a)).toEqual([]);
  await pass(10_000);
  expect(conditionsOf(a)).toEqual(['BACKUP_FAILED warning']);
  await pass(hour);
  const b = start('b');
  await pass();
  expect(conditionsOf(b)).toEqual(['BACKUP_FAILED warning', 'BACKUP_OLD critical']);
  await b.job.takeNow();
  await pass();
  expect(conditionsOf(a)).toEqual([]);
});

it('reports skipped and incomplete backups at once, and an old one only if it cannot catch up', async () => {
  const { world, start, pass, conditionsOf } = await setUp();
  const a = start('a');
  await pass(2_000);
  const verifiedTime = world.time;
  a.target = 'lacks';
  await a.job.takeNow();
  await pass(1_000);
  await a.job.takeNow();
  expect([conditionsOf(a), a.job.schedule?.verifiedTime]).toEqual([
    ['BACKUP_INCOMPLETE warning'],
    verifiedTime,
  ]);
  a.target = 'works';
  await a.job.takeNow();
  a.target = 'full';
  await pass(100 * hour);
  expect(conditionsOf(a)).toEqual(['BACKUP_SKIPPED warning']);
  await pass(hour);
  expect(conditionsOf(a)).toEqual(['BACKUP_SKIPPED warning', 'BACKUP_OLD critical']);
});

it('pages nobody about a workspace without accounts', async () => {
  const { start, pass, conditionsOf } = await setUp({ ready: false });
  const a = start('a', [], { local: { firstTime: 0 } });
  await pass(3 * hour, 3 * hour);
  expect(conditionsOf(a)).toEqual([]);
});

it("alerts once backups fall back to the data's disk, until the mount is back or another folder is chosen", async () => {
  const { start, conditionsOf } = await setUp();
  const a = start('a');
  const after = async (node: typeof a, target: typeof a.target) => {
    node.target = target;
    await node.job.takeNow();
    return [node.job.schedule?.onDataDisk, ...conditionsOf(node)];
  };
  expect(await after(a, 'unmounted')).toEqual([true]);
  expect(await after(a, 'works')).toEqual([undefined]);
  expect(await after(a, 'unmounted')).toEqual([true, 'BACKUP_UNMOUNTED warning']);
  expect(await after(a, 'unmounted')).toEqual([true, 'BACKUP_UNMOUNTED warning']);
  expect(await after(a, 'works')).toEqual([undefined]);
  await after(a, 'unmounted');
  await a.job.close();
  expect(await after(start('a', ['age2']), 'unmounted')).toEqual([true]);
});
