import { expect, it } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import type { Chat } from '../../src/features/create-chat.js';
import type { HeartbeatCall } from '../../src/features/paging/monitors/heartbeat-rules.js';
import type { OtherNode } from '../../src/features/paging/monitors/node-reports.js';
import { hour, minute } from '../testkit/domain/bots.js';
import { runJobs, startMonitorWorld } from '../testkit/domain/monitors.js';

const missed = 'open 🔴 *Heartbeat missed: backup*';
const recovered = 'resolved 🟢 *Heartbeat recovered: backup*';

/** `known`: the reports that it has of the others. */
type TestNode = { readonly chat: Chat; readonly known: Map<string, OtherNode>; state: 'up' | 'cut' | 'down' };

/** Three nodes that probe each other every five seconds. The monitor was just called, and pages 65 minutes later. */
async function startCluster() {
  const world = await startMonitorWorld();
  const { clock } = world;
  const nodes = new Map<string, TestNode>();
  const node = (id: string): TestNode => nodes.get(id) ?? expect.unreachable(id);
  const start = async (id: string): Promise<void> => {
    const others = ['alpha', 'beta', 'gamma'].filter((other) => other !== id);
    const known = new Map<string, OtherNode>(
      others.map((nodeId) => [nodeId, { nodeId, heardTime: clock.now - 1, hasStopped: false }]),
    );
    const isReady = () => nodes.get(id)?.known === known && node(id).state === 'up';
    const chat = await world.addNode(world.store, { isReady, otherNodes: () => [...known.values()] });
    nodes.set(id, { chat, known, state: 'up' });
  };
  const pass = (milliseconds: number): void => {
    for (let left = milliseconds; left > 0; left -= 5_000) {
      world.pass(Math.min(left, 5_000));
      const up = [...nodes].filter(([, { state }]) => state === 'up');
      for (const [nodeId, { chat }] of up) {
        const report = { nodeId, heardTime: clock.now, hasStopped: false, ...chat.monitorReport() };
        for (const [id, { known }] of up) if (id !== nodeId) known.set(nodeId, report);
      }
    }
  };
  for (const id of ['alpha', 'beta', 'gamma']) await start(id);
  const monitor = await world.addMonitor();
  await monitor.call();
  return {
    ...world,
    ...monitor,
    node,
    start,
    pass,
    /** Lets time pass, runs the jobs on alpha, and returns the pages. */
    after: async (milliseconds: number) => {
      pass(milliseconds);
      await runJobs(node('alpha').chat);
      return world.pages();
    },
    /** Cuts gamma off, and calls it. */
    refuse: async (call: HeartbeatCall = { kind: 'alive' }, token = monitor.token) => {
      node('gamma').state = 'cut';
      const attempt = async () => Promise.reject(new ChatError('STORE_UNAVAILABLE'));
      const guarded = node('gamma').chat.refusedCalls.guard({ token }, attempt, async () =>
        Promise.resolve(call),
      );
      await expect(guarded).rejects.toMatchObject({ reason: 'STORE_UNAVAILABLE' });
    },
    heal: async () => {
      node('gamma').state = 'up';
      await node('gamma').chat.refusedCalls.storeAll();
    },
  };
}

it('a rolling restart excuses no dead job', async () => {
  const { node, start, pass, after, shown } = await startCluster();
  pass(58 * minute);
  for (const id of ['beta', 'gamma', 'alpha']) {
    node(id).state = 'down';
    pass(minute - 5_000);
    await start(id);
    pass(5_000);
  }
  expect([await after(4 * minute), await after(5_000)]).toEqual([[], [missed]]);
  expect(await shown()).toMatchObject({ excusedCount: 0 });
});

it('a node that takes the jobs right after its start asks the others before it excuses a call', async () => {
  const { start, pass, after } = await startCluster();
  pass(66 * minute);
  await start('alpha');
  expect([await after(0), await after(5_000)]).toEqual([[], [missed]]);
});

it('an outage of all nodes excuses the call, also for a node that restarts later', async () => {
  const { node, start, pass, after, shown } = await startCluster();
  const ids = ['alpha', 'beta', 'gamma'];
  pass(59 * minute);
  for (const id of ids) node(id).state = 'cut';
  pass(2 * minute);
  for (const id of ids) node(id).state = 'up';
  pass(minute);
  await start('alpha');
  expect(await after(4 * minute)).toEqual([]);
  expect(await shown()).toMatchObject({ excusedCount: 1 });
});

it('an election excuses no dead job', async () => {
  const { node, pass, after } = await startCluster();
  pass(hour);
  for (const state of ['cut', 'cut', 'up'] as const) {
    for (const id of ['alpha', 'beta', 'gamma']) node(id).state = state;
    pass(1_000);
  }
  expect(await after(6 * minute)).toEqual([missed]);
});

it('a deadline waits for a cut-off node, whose refused call counts from the time of the call', async () => {
  const { node, pass, after, refuse, heal, shown, clock } = await startCluster();
  pass(64 * minute);
  await refuse();
  const lastCallTime = clock.now;
  expect(await after(4 * minute)).toEqual([]);
  node('gamma').state = 'up';
  expect(await after(10_000)).toEqual([]);
  await heal();
  expect(await after(10_000)).toEqual([]);
  expect(await shown()).toMatchObject({ state: 'up', lastCallTime, excusedCount: 0 });
  expect(await after(lastCallTime + 65 * minute + 5_000 - clock.now)).toEqual([missed]);
});

it('a dead job pages as soon as the cut-off node is back', async () => {
  const { node, pass, after, heal } = await startCluster();
  pass(64 * minute);
  node('gamma').state = 'cut';
  expect(await after(2 * minute)).toEqual([]);
  await heal();
  expect(await after(5_000)).toEqual([missed]);
});

it('a node that stays away is awaited for five minutes, and the page names it', async () => {
  const { pass, after, refuse, heal, messages } = await startCluster();
  pass(64 * minute);
  await refuse();
  expect([await after(5 * minute - 1), await after(1)]).toEqual([[], [missed]]);
  expect((await messages())[0]?.text).toContain('node gamma is down or cut off');
  await heal();
  expect(await after(0)).toEqual([recovered]);
});

it.each(['been down for long', 'announced its shutdown'])(
  'a node that has %s delays no page',
  async (how) => {
    const { node, pass, after, clock } = await startCluster();
    const downAt = how === 'been down for long' ? 59 * minute : 64 * minute;
    pass(downAt);
    node('gamma').state = 'down';
    const hasStopped = how === 'announced its shutdown';
    node('alpha').known.set('gamma', { nodeId: 'gamma', heardTime: clock.now, hasStopped });
    expect(await after(65 * minute + 5_000 - downAt)).toEqual([missed]);
  },
);

it('a node that keeps restarting delays a page by at most five minutes', async () => {
  const { node, start, pass, after } = await startCluster();
  pass(64 * minute);
  node('gamma').state = 'down';
  pass(4 * minute);
  await start('alpha');
  expect([await after(2 * minute - 1), await after(1)]).toEqual([[], [missed]]);
});

it('a refused failure pages late, and a refused success undoes no later failure', async () => {
  const { pass, after, refuse, heal, call, messages } = await startCluster();
  pass(minute);
  await refuse({ kind: 'failed', exitCode: 23, log: 'disk full' });
  await heal();
  const failed = 'open 🔴 *Heartbeat failed: backup*';
  expect(await after(minute)).toEqual([failed]);
  expect((await messages())[0]?.text).toMatch(/23[^]*disk full/);
  await refuse();
  pass(minute);
  await call('failed');
  await heal();
  expect(await after(0)).toEqual([failed]);
});

it('a refused call that is itself overdue resolves nothing', async () => {
  const { pass, after, refuse, heal } = await startCluster();
  pass(minute);
  await refuse();
  expect(await after(2 * hour)).toEqual([missed]);
  await heal();
  expect(await after(0)).toEqual([missed]);
});

it('a flood of invented tokens is bounded, and displaces no token that has worked on the node', async () => {
  const { node, pass, refuse, heal, token, addMonitor, shown, clock } = await startCluster();
  const { refusedCalls } = node('gamma').chat;
  const stranger = await addMonitor('stranger');
  await refusedCalls.guard(
    { token },
    async () => Promise.resolve({ status: 200 }),
    () => expect.unreachable(),
  );
  pass(minute);
  for (let i = 0; i < 1_000; i += 1) await refuse(undefined, `hb1_${String(i).padStart(65, 'a')}`);
  await refuse();
  await refuse(undefined, stranger.token);
  await heal();
  expect([await shown(), await stranger.shown()]).toMatchObject([
    { lastCallTime: clock.now },
    { state: 'waiting' },
  ]);
  expect(refusedCalls.since).toBeUndefined();
});
