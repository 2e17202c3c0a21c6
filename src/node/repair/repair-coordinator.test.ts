import { expect, it } from 'vitest';
import { TestLog } from '../../../test/testkit/test-log.js';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import type { DamagedNode, RepairNotice } from '../../cluster/etcd-supervisor/peer-client.js';
import type { RepairState } from '../../cluster/repair/repair-store.js';
import { RepairCoordinator } from './repair-coordinator.js';

const names = ['a', 'b', 'c', 'd', 'e'];
const voter = (name: string): ClusterMember => ({
  id: `${name}1`,
  name,
  address: name,
  learner: false,
  started: true,
  tls: false,
});

/** A cluster in memory, in which a node's address is its name. Each step is taken by another voter. */
class FakeCluster {
  members = names.map(voter);
  state: RepairState = { lineages: {} };
  readonly damaged = new Map<string, DamagedNode>();
  readonly notices = new Map<string, RepairNotice>();
  unsafe = false;
  reached = false;
  private added = 1;

  damage(nodeId: string, fields: Partial<DamagedNode> = {}): void {
    const node = { nodeId, clusterId: 'ours', memberId: `${nodeId}1`, detail: '', diskFailing: false };
    this.damaged.set(nodeId, { ...node, kind: 'log', ...fields });
  }

  get ids(): string {
    return this.members
      .map(({ id, learner }) => (learner ? `${id}?` : id))
      .sort()
      .join(' ');
  }

  promote(name: string): void {
    this.damaged.delete(name);
    this.members = this.members.map((one) => (one.address === name ? { ...voter(name), id: one.id } : one));
  }

  async run(steps = 5): Promise<void> {
    const stored = () => ({ state: this.state, revision: 0n });
    for (let step = 0; step < steps; step += 1) {
      await new RepairCoordinator({
        store: {
          read: () => Promise.resolve(stored()),
          current: () => Promise.resolve(this.state.current),
          write: (_, change) => Promise.resolve(Boolean((this.state = { ...this.state, ...change }))),
        },
        membership: {
          current: () => Promise.resolve(this.members),
          requireReplaceable: () =>
            this.unsafe ? Promise.reject(new EngineError('UNSAFE', 'no majority')) : Promise.resolve(),
          remove: (which) =>
            Promise.resolve(Boolean((this.members = this.members.filter(({ id }) => id !== which)))),
          add: (_, address) => {
            const learner = {
              ...voter(address),
              id: `${address}${++this.added}`,
              name: '',
              learner: true,
              started: false,
            };
            this.members.push(learner);
            return Promise.resolve(learner);
          },
        },
        raft: {
          damaged: (address, _, notice) => {
            if (notice) this.notices.set(address, notice);
            return Promise.resolve(this.damaged.get(address));
          },
        },
        clusterId: () => 'ours',
        suspects: () => Object.fromEntries(names.map((name) => [name, name])),
        member: () => ({ hasLeader: true, leads: true }) as MemberStatus,
        isReachedByOthers: () => Promise.resolve(this.reached),
        logger: new TestLog(),
        jobObserver: undefined,
      }).run();
    }
  }
}

it('repairs one node at a time, whichever voter takes the next step', async () => {
  const cluster = new FakeCluster();
  cluster.damage('d');
  cluster.damage('e');
  await cluster.run();
  expect(cluster.ids).toBe('a1 b1 c1 d2? e1');
  expect(Object.fromEntries(cluster.notices)).toEqual({
    d: { learnerId: 'd2' },
    e: { waiting: 'd is being repaired first' },
  });
  cluster.promote('d');
  await cluster.run();
  expect(cluster.ids).toBe('a1 b1 c1 d2 e3?');
  cluster.promote('e');
  await cluster.run();
  expect(cluster.state.current).toBeUndefined();
});

it.each<[string, (cluster: FakeCluster) => unknown]>([
  ['the majority would be lost', (cluster) => (cluster.unsafe = true)],
  ['another voter reaches the member', (cluster) => (cluster.reached = true)],
  ['the disk keeps failing', (cluster) => cluster.damage('d', { diskFailing: true })],
  ['the node is of another cluster', (cluster) => cluster.damage('d', { clusterId: 'other' })],
  [
    'an operator has replaced the member of that folder',
    (cluster) => cluster.damage('d', { memberId: 'd0' }),
  ],
  ['the node no longer asks', (cluster) => cluster.damaged.clear()],
])('removes nobody if %s, also once the repair is planned', async (_, prevent) => {
  for (const steps of [0, 1]) {
    const cluster = new FakeCluster();
    cluster.damage('d');
    await cluster.run(steps);
    prevent(cluster);
    await cluster.run();
    expect([cluster.ids, cluster.state.current]).toEqual(['a1 b1 c1 d1 e1', undefined]);
  }
});

it('keeps its plan once the removal may have been proposed, even if the node falls silent', async () => {
  const cluster = new FakeCluster();
  cluster.damage('d');
  await cluster.run(2);
  cluster.damaged.clear();
  await cluster.run();
  expect(cluster.ids).toBe('a1 b1 c1 d2? e1');
});

it('does not bring back a node that an operator has removed, before or during its repair', async () => {
  for (const steps of [0, 5]) {
    const cluster = new FakeCluster();
    cluster.damage('d');
    await cluster.run(steps);
    cluster.members = cluster.members.filter(({ address }) => address !== 'd');
    await cluster.run();
    expect([cluster.ids, cluster.state.current]).toEqual(['a1 b1 c1 e1', undefined]);
  }
});

it('repairs a folder from before an earlier repair, and a learner that is damaged again', async () => {
  const cluster = new FakeCluster();
  cluster.damage('d');
  await cluster.run();
  cluster.damage('d', { memberId: 'd2' });
  await cluster.run();
  expect(cluster.ids).toBe('a1 b1 c1 d3? e1');
  cluster.promote('d');
  await cluster.run();
  cluster.damage('d', { kind: 'rolled-back' });
  await cluster.run();
  expect(cluster.ids).toBe('a1 b1 c1 d4? e1');
});
