import { afterEach, expect, it, vi } from 'vitest';
import { SelfChecks } from './self-checks.js';

afterEach(() => {
  vi.restoreAllMocks();
});

/** A leader of three nodes. `load`: its share of a processor and of its event loop. */
async function leader() {
  const world = {
    now: 0,
    load: 0,
    used: 0,
    lag: 0,
    syncs: 0,
    syncTime: 1,
    healthy: 3,
    waiting: false,
    prompt: false,
    bytes: 0,
    jammed: false,
    leaderId: 'self',
  };
  vi.spyOn(performance, 'now').mockImplementation(() => world.now);
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: 1_000 * world.used, system: 0 }));
  vi.spyOn(performance, 'eventLoopUtilization').mockImplementation(() => ({ active: world.used }) as never);
  const log = { count: 0, milliseconds: 0 };
  const txn = vi.fn(({ success }: { success: { request: { value: { key: Buffer } } }[] }) =>
    world.jammed && success.some(({ request }) => request.value.key.length > 1_500)
      ? Promise.reject(new Error('timed out'))
      : Promise.resolve(),
  );
  const range = vi.fn(() => Promise.resolve());
  const engine = {
    folder: { verify: () => Promise.resolve() },
    state: { name: 'running' },
    maintenance: { defragmenting: false },
    client: { txn, range },
    sharedStatus: {
      read: () =>
        Promise.resolve({
          leads: world.leaderId === 'self',
          leaderId: world.leaderId,
          hasLeader: true,
          alarms: [],
          appliedIndex: 1,
        }),
    },
    syncTotals: () => Promise.resolve({ ...log }),
  };
  const checks = new SelfChecks({
    engine: engine as never,
    isServing: () => true,
    roundTrip: () => 1,
    isResting: () => false,
    isStorePrompt: () => world.prompt,
    isStoreWaiting: () => world.waiting,
    healthyNodes: () => world.healthy,
  });
  const run = async (rounds: number, changes: Partial<typeof world> = {}) => {
    Object.assign(world, changes);
    for (let round = 0; round < rounds; round += 1) {
      world.now += 1_000;
      world.used += 1_000 * world.load;
      log.count += world.syncs;
      log.milliseconds += world.syncs * world.syncTime;
      checks.noteWritten(world.bytes);
      checks.round(world.lag, false);
      await new Promise(setImmediate);
    }
    return checks.window.lasting(world.leaderId === 'self', world.leaderId);
  };
  await run(3);
  return { run, txn, range, checks, engine };
}

it('writes nothing while nothing happens', async () => {
  const { run, txn } = await leader();
  await run(30);
  expect(txn).not.toHaveBeenCalled();
});

it("reads only while the store's own reads don't show that all is well (G19)", async () => {
  const { run, range } = await leader();
  range.mockClear().mockReturnValue(new Promise(() => undefined));
  expect((await run(12, { prompt: true })).read).toBe(0);
  expect(range).not.toHaveBeenCalled();
  await run(2, { prompt: false });
  expect((await run(3, { prompt: true })).read).toBeGreaterThanOrEqual(900);
});

it.each([
  ['blames a member that stops responding', false, true],
  ["doesn't blame a restarted member that waits for a majority", true, false],
])('%s', async (_, isRestarted, isBlamed) => {
  const { run, engine } = await leader();
  if (isRestarted) engine.state = { name: 'running' };
  engine.sharedStatus.read = () => Promise.reject(new Error('timed out'));
  expect(((await run(12)).member ?? 0) > 0).toBe(isBlamed);
});

it.each([{ waiting: true }, { healthy: 2 }, { syncs: 3 }])(
  'finds out that large commits are stuck after this hint (G19): %j',
  async (hint) => {
    const { run } = await leader();
    expect((await run(8, { ...hint, jammed: true })).commit).toBeGreaterThanOrEqual(2_000);
  },
);

it.each(['self', 'other'])('forgets the wait for a former leader once %s leads (G19)', async (leaderId) => {
  const { run, txn } = await leader();
  await run(2, { leaderId: 'former' });
  txn.mockReturnValueOnce(new Promise(() => undefined));
  expect((await run(8, { lag: 300 })).commit).toBeGreaterThanOrEqual(2_000);
  for (let round = 0; round < 8; round += 1) expect((await run(1, { leaderId })).commit).toBe(0);
  expect((await run(8, { jammed: true })).commit).toBeGreaterThanOrEqual(2_000);
});

it('does not count slow commits while much data is being committed', async () => {
  const { run } = await leader();
  expect((await run(8, { waiting: true, jammed: true, bytes: 1e6 })).commit).toBe(0);
});

it('tells a starved process from a busy one', async () => {
  const { run } = await leader();
  expect((await run(6, { lag: 300, load: 0.9 })).process).toBe(0);
  expect((await run(6, { load: 0.03 })).process).toBe(300);
});

it('judges the disk by its recent syncs, also under load', async () => {
  const { run } = await leader();
  await run(30, { syncs: 100, load: 0.9 });
  expect((await run(12, { syncs: 2, syncTime: 500 })).sync).toBe(500);
  expect((await run(6, { syncTime: 2 })).sync).toBe(2);
});

it('is not held up by a leader that commits much data', async () => {
  const { run, checks } = await leader();
  await run(1, { waiting: true });
  expect(checks.isHeldUp).toBe(true);
  await run(1, { bytes: 1e6 });
  expect(checks.isHeldUp).toBe(false);
});
