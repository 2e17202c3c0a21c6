import { expect, it, vi } from 'vitest';
import { RaftPortGuard, checkRaftPort, type PortState } from './raft-port-guard.js';

type World = { leads: boolean; serving: boolean; quorum: boolean; port: PortState };

function start() {
  const world: World = { leads: false, serving: true, quorum: true, port: 'open' };
  let now = 0;
  const spies = {
    reachesQuorum: vi.fn(() => Promise.resolve(world.quorum)),
    checkPort: vi.fn(() => Promise.resolve(world.port)),
    restartMember: vi.fn(),
    resign: vi.fn(() => Promise.resolve()),
  };
  const guard = new RaftPortGuard({
    ...spies,
    state: () => world,
    leadsNow: () => Promise.resolve(world.leads),
    now: () => now,
    logger: { info: vi.fn(), warn: vi.fn() },
  });
  const run = async (seconds: number, changes: Partial<World>) => {
    Object.assign(world, changes);
    for (const end = now + 1_000 * seconds; now < end; now += 500) await guard.step();
  };
  return { ...spies, guard, run };
}

it('sends nothing on a healthy follower', async () => {
  const { run, reachesQuorum, checkPort } = start();
  await run(60, {});
  expect(reachesQuorum).not.toHaveBeenCalled();
  expect(checkPort).not.toHaveBeenCalled();
});

it('restarts a blocked leader as soon as it has stepped down, and once for each blockage', async () => {
  const { run, restartMember, guard } = start();
  await run(1, { leads: true, quorum: false, port: 'blocked' });
  expect(restartMember).not.toHaveBeenCalled();
  await run(0.5, { leads: false });
  expect(restartMember).toHaveBeenCalledTimes(1);
  await run(60, {});
  await run(6, { quorum: true, port: 'open' });
  expect(guard.blocked).toBe(false);
  await run(2, { serving: false, quorum: false, port: 'blocked' });
  expect(restartMember).toHaveBeenCalledTimes(2);
});

it('makes a blocked leader that is still heard resign, also when it is elected again', async () => {
  const { run, restartMember, resign } = start();
  await run(3, { leads: true, port: 'blocked' });
  expect(resign).toHaveBeenCalledTimes(1);
  await run(30, { leads: false });
  await run(0.5, { leads: true });
  expect(resign).toHaveBeenCalledTimes(2);
  expect(restartMember).not.toHaveBeenCalled();
});

it.each(['open', 'unknown'] as const)('leaves a slow member alone while its port is %s', async (port) => {
  const { run, restartMember, resign } = start();
  // A single check can be wrong.
  await run(1, { leads: true, quorum: false, port: 'blocked' });
  await run(30, { port });
  await run(30, { leads: false, serving: false });
  expect(restartMember).not.toHaveBeenCalled();
  expect(resign).not.toHaveBeenCalled();
});

/** `cut`: neither direction responds in time. */
it.each<[(PortState | 'cut')[], boolean, PortState]>([
  [['blocked', 'blocked', 'blocked', 'open'], true, 'blocked'],
  [['blocked', 'blocked', 'cut', 'cut'], true, 'blocked'],
  [['blocked', 'cut'], true, 'blocked'],
  [['blocked', 'blocked', 'open', 'open'], true, 'open'],
  [['blocked', 'unknown', 'unknown', 'open'], true, 'unknown'],
  [['cut', 'cut'], true, 'unknown'],
  [['blocked', 'blocked'], false, 'unknown'],
])('witnesses %j, local response %s: %s', async (reports, isUp, expected) => {
  const witnesses = reports.map((report) => ({
    isReachable: () => Promise.resolve(report !== 'cut'),
    probe: () => Promise.resolve(report === 'cut' ? 'blocked' : report),
  }));
  expect(await checkRaftPort(witnesses, () => Promise.resolve(isUp))).toBe(expected);
});
