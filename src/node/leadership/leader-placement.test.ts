import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { LeaderPlacement, type Candidacy } from './leader-placement.js';
import { quorumTime, type Topology } from './topology.js';

type Distance = (from: number, to: number) => number;

/** Nodes on a line, at these milliseconds. */
function line(...places: readonly number[]): Distance {
  return (from, to) => Math.abs((places[from] ?? 0) - (places[to] ?? 0));
}

/** Five nodes with a fake clock. Node 0 leads at first. */
class Simulation {
  second = 0;
  leader = 0;
  term = 1;
  lag = 0;
  succeeds = true;
  up = [0, 1, 2, 3, 4];
  readonly candidacies = new Map<number, Partial<Candidacy> | 'silent'>();
  readonly attempts: number[] = [];
  readonly logger = { info: vi.fn(), warn: vi.fn() };
  readonly nodes: readonly LeaderPlacement[] = this.up.map(
    (number) =>
      new LeaderPlacement({
        nodeId: String(number),
        version: '0.10.0',
        logger: this.logger,
        now: () => 1_000 * this.second + 1e7 * number,
        topology: () => this.topology,
        candidacyOf: (id) => {
          const changes = this.candidacies.get(Number(id));
          const lastMove = this.nodes[Number(id)]?.lastMove;
          const usual = { eligible: true, appliedIndex: 1_000n, version: '0.10.0', lastMove };
          return Promise.resolve(changes === 'silent' ? undefined : { ...usual, ...changes });
        },
        transfer: (to) => {
          this.attempts.push(this.second);
          if (this.succeeds) this.elect(Number(to));
          return Promise.resolve(this.succeeds);
        },
      }),
  );

  constructor(public distance: Distance) {}

  get topology(): Topology {
    const tripsOf = (from: number) =>
      this.up.map((to) => ({ nodeId: String(to), milliseconds: this.distance(from, to) }));
    return { voters: 5, healthy: new Map(this.up.map((from) => [String(from), tripsOf(from)])) };
  }

  get member() {
    return { leads: true, term: this.term, appliedIndex: 1_000 };
  }

  elect(leader: number): void {
    this.leader = leader;
    this.term += 1;
  }

  async run(seconds: number): Promise<this> {
    for (const end = this.second + seconds; this.second < end; this.second += 1)
      await this.nodes[this.leader]?.step(this.member, this.lag);
    return this;
  }
}

/** Node 3 is the best, then node 2. */
const farLeader = line(200, 30, 5, 3, -1);

describe('a distant leader', () => {
  it('hands over to the nearest node after 15 s, and says so', async () => {
    const cluster = await new Simulation(farLeader).run(300);
    expect(cluster).toMatchObject({ leader: 3, attempts: [15] });
    expect(cluster.nodes[0]?.transfers.distance).toEqual({ moved: 1, failed: 0 });
    expect(cluster.logger.info).toHaveBeenCalledWith(
      { to: '3', reason: 'distance' },
      'leadership has moved to 3: it reaches a majority in 4 ms, compared with 195 ms for this node',
    );
  });

  it.each([
    ['declines', { eligible: false }],
    ['is behind', { appliedIndex: 800n }],
    ['is older', { version: '0.9.0' }],
    ['does not respond', 'silent'],
  ] as const)('passes over a node that %s', async (_, candidacy) => {
    const cluster = new Simulation(farLeader);
    cluster.candidacies.set(3, candidacy);
    expect((await cluster.run(300)).leader).toBe(2);
  });

  it('is one whose neighbours are down', async () => {
    const cluster = await new Simulation(line(0, 0, 0, 50, 100)).run(60);
    cluster.up = [0, 3, 4];
    expect(await cluster.run(60)).toMatchObject({ leader: 3, attempts: [75] });
  });

  it('starts counting again after a good moment, an election or a pause', async () => {
    const cluster = await new Simulation(farLeader).run(14);
    cluster.distance = line();
    await cluster.run(1);
    cluster.distance = farLeader;
    (await cluster.run(14)).elect(0);
    (await cluster.run(14)).second += 10;
    expect((await cluster.run(14)).attempts).toEqual([]);
  });

  it('waits twice as long after each failure, until an hour has passed without one', async () => {
    const cluster = new Simulation(farLeader);
    cluster.succeeds = false;
    (await cluster.run(500)).second = 5_000;
    expect((await cluster.run(100)).attempts).toEqual([15, 75, 195, 435, 5_015, 5_075]);
    expect(cluster.nodes[0]?.transfers.distance).toEqual({ moved: 0, failed: 6 });
  });
});

it.each<[string, Distance, number]>([
  ['all links are equal', () => 60, 0],
  ['sites of 1, 2 and 2 are equally far apart', (a, b) => ((a + 1) >> 1 === (b + 1) >> 1 ? 1 : 60), 0],
  ['few milliseconds would be saved', line(9), 0],
  ['a small part would be saved', (a, b) => (a * b === 0 ? 100 : 75), 0],
  ['only its own measurements are slow', (from) => (from === 0 ? 80 : 1), 0],
  ['its load explains the times', line(60), 20],
  ['its links are not measured yet', (a, b) => (a * b === 0 ? Infinity : 1), 0],
])('a leader stays if %s', async (_, distance, lag) => {
  const cluster = new Simulation(distance);
  cluster.lag = lag;
  expect((await cluster.run(100)).attempts).toEqual([]);
});

it('a leader that stops chooses the node that is nearest without it, even during a cool-down', async () => {
  const cluster = new Simulation(line(0, 1, 10, 30, 60));
  cluster.candidacies.set(1, { lastMove: { age: 0, streak: 1 } });
  await cluster.nodes[0]?.resign(cluster.member, 'shutdown');
  expect(cluster.leader).toBe(2);
});

describe('in any network', () => {
  const matrices = fc.array(fc.nat(200), { minLength: 25, maxLength: 25 });
  const distanceOf =
    (matrix: readonly number[]): Distance =>
    (from, to) =>
      matrix[5 * from + to] ?? 0;

  it('leadership settles with one move, within the margins of the best node', async () => {
    const settles = fc.asyncProperty(matrices, async (matrix) => {
      const { attempts, topology, leader, up } = await new Simulation(distanceOf(matrix)).run(100);
      expect([[], [15]]).toContainEqual(attempts);
      const time = quorumTime(topology, String(leader));
      const best = Math.min(...up.map((number) => quorumTime(topology, String(number))));
      expect(time - best).toBeLessThanOrEqual(Math.max(10, 0.3 * time));
    });
    await fc.assert(settles, { numRuns: 50 });
  });

  it('the cool-down holds across changes of links, elections and failed transfers', async () => {
    const phase = fc.tuple(matrices, fc.option(fc.nat(4)), fc.boolean(), fc.nat(50));
    const holds = fc.asyncProperty(fc.array(phase, { minLength: 8, maxLength: 12 }), async (phases) => {
      const cluster = new Simulation(line());
      for (const [matrix, elected, succeeds, seconds] of phases) {
        Object.assign(cluster, { distance: distanceOf(matrix), succeeds });
        if (elected !== null) cluster.elect(elected);
        await cluster.run(seconds);
      }
      for (const [i, at] of cluster.attempts.entries())
        expect(at - (cluster.attempts[i - 1] ?? -Infinity)).toBeGreaterThanOrEqual(30 * 2 ** i);
    });
    await fc.assert(holds, { numRuns: 50 });
  });
});
