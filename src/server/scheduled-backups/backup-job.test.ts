import { once } from 'node:events';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { MemoryStore } from '../../../test/testkit/store/memory-store.js';
import { tables } from '../../chat/tables/tables.js';
import { raiseSchema } from '../../chat/store-access/schema.js';
import { BackupJob } from './backup-job.js';
import { emptyRecord, scheduleTable } from './schedule-record.js';

const hour = 3_600_000;
const keep = { last: 1, daily: 0, weekly: 0, monthly: 0 };

async function setUp({ ready = true } = {}) {
  const store = new MemoryStore();
  const put = async (key: Uint8Array, value: Uint8Array) =>
    store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  const addAccount = async () => put(tables.account.key('ann'), Buffer.from('x'));
  if (ready) await Promise.all([addAccount(), raiseSchema(store)]);
  const world = { time: Date.parse('2030-01-01T12:00Z'), elapsed: 0, attempts: [] as string[] };
  const nodes: { job: BackupJob; polls: number; busy: boolean; target: 'works' | 'fails' | 'hangs' }[] = [];
  const start = (nodeId: string, recipients = ['age1']) => {
    const job = new BackupJob({
      config: { target: { folder: '/b' }, recipients, interval: 24 * hour, timeOfDay: 3 * hour, keep },
      ...{ store, nodeId, node: { alone: false, leads: nodeId === 'leader' }, pollInterval: 1 },
      ...{ now: () => world.time, elapsed: () => world.elapsed, logger: pino({ level: 'silent' }) },
      observer: { onStart: () => undefined, onRun: () => void (node.polls += 1) },
      take: async (signal) => {
        const snapshot = String(world.attempts.push(nodeId));
        node.busy = node.target === 'hangs';
        if (node.busy) await once(signal, 'abort');
        if (node.target !== 'works') return { error: 'no space' };
        return { taken: { snapshot, target: '/b', time: world.time, writtenBytes: 1, unreadable: 0 } };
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
  return { store, put, addAccount, world, start, pass };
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

it('writes nothing for an empty service, beside older nodes, or during a restore', async () => {
  const { store, put, addAccount, start, pass } = await setUp({ ready: false });
  const { job } = start('a');
  expect((await job.takeNow()).error).toContain('no accounts');
  await addAccount();
  await pass(10_000);
  expect(job.schedule?.lastFailure?.error).toContain('upgrade');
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
