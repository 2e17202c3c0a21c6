import { expect, it, vi } from 'vitest';
import { Fitness } from './fitness.js';
import { LeaderPlacement } from './leader-placement.js';
import { StepAside } from './step-aside.js';

/** `stalled`: fit, but held up by the leader. `unheard`: only small packets reach it. */
type Peer = 'ready' | 'stalled' | 'unfit' | 'unheard' | 'dead';

function leader(peers: Peer[], handsOver = false) {
  const clock = { now: 0 };
  const actions: string[] = [];
  const act = (action: string, result: boolean) => Promise.resolve(actions.push(action) > 0 && result);
  const common = { now: () => clock.now, logger: { info: vi.fn(), warn: vi.fn() } };
  const usual = { appliedIndex: 1n, version: '1', vitals: {}, leads: false, leaderId: '', unfit: false };
  const others = new Map(
    peers.map((peer, i) => [
      String(i),
      peer === 'dead' || peer === 'unheard'
        ? undefined
        : { ...usual, eligible: peer === 'ready', sound: peer !== 'unfit' },
    ]),
  );
  const placement = new LeaderPlacement({
    ...common,
    nodeId: 'self',
    version: '1',
    topology: () => ({
      voters: peers.length + 1,
      healthy: new Map([...others.keys()].map((id) => [id, []])),
    }),
    candidacyOf: (id) => Promise.resolve(others.get(id)),
    transfer: (to) => act(`to ${to}`, handsOver),
  });
  const fitness = new Fitness(common.now);
  fitness.note({ check: 'sync', time: 500, others: 1 }, true);
  const aside = new StepAside({
    ...common,
    fitness,
    placement,
    isListening: (id) => Promise.resolve(peers[Number(id)] !== 'dead'),
    askToCampaign: () => act('election', false),
  });
  const step = async (hasBadLinks = false) => {
    await aside.step(1, others, await aside.isDispensable(others, hasBadLinks));
    return actions.splice(0);
  };
  return { clock, fitness, step };
}

it('hands over to a fit node, and asks for an election only if that fails (G19)', async () => {
  const peers: Peer[] = ['unfit', 'ready', 'ready', 'ready'];
  expect(await leader(peers, true).step()).toEqual(['to 1']);
  expect(await leader(peers).step()).toEqual(['to 1', 'election']);
  expect(await leader(['stalled', 'stalled']).step()).toEqual(['election']);
});

it.each<Peer[]>([
  ['ready', 'ready', 'dead', 'dead'],
  ['ready', 'ready', 'unfit', 'dead'],
  ['unheard', 'unheard', 'dead', 'dead'],
  ['ready', 'ready', 'dead'],
  ['ready', 'dead'],
  ['ready'],
])('asks for no election that would need its own vote (G19): %s %s %s %s', async (...peers) => {
  expect(await leader(peers).step(true)).not.toContain('election');
});

it('counts an open Raft port as a vote only if its links are the problem', async () => {
  const { step } = leader(['stalled', 'unheard']);
  expect([await step(false), await step(true)]).toEqual([[], ['election']]);
});

it('only hands over while it is on probation, and leads again afterward', async () => {
  const { clock, fitness, step } = leader(['ready', 'ready']);
  clock.now = 10_000;
  fitness.note(undefined, true);
  expect(await step()).toEqual(['to 0']);
  clock.now += 60_000;
  expect(await step()).toEqual([]);
});

it('waits longer after each attempt', async () => {
  const { clock, step } = leader(['ready', 'ready']);
  const seconds = [];
  for (; clock.now < 200_000; clock.now += 1_000)
    if ((await step()).length > 0) seconds.push(clock.now / 1_000);
  expect(seconds).toEqual([0, 2, 6, 14, 30, 62, 122, 182]);
});

it('tries another successor after a failed handover (G19)', async () => {
  const { clock, step } = leader(['ready', 'ready', 'stalled', 'stalled']);
  const handovers = [];
  for (; handovers.length < 3; clock.now += 10_000) handovers.push((await step())[0]);
  expect(handovers).toEqual(['to 0', 'to 1', 'to 0']);
});
