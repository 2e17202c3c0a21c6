import { expect, it, onTestFinished, vi } from 'vitest';
import { silentLogger } from '../../../test/testkit/domain/test-chat.js';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import { encodeCondition } from '../conditions/conditions.js';
import { damageConditions } from '../repair/repair-conditions.js';
import { ClusterHealth, type ClusterHealthDependencies } from './cluster-health.js';

it('a status lists the damage of a node that has answered its last probe, but not the request for this status', () => {
  const healthy = (id: string) => ({ id, health: NodeHealth.HEALTHY });
  const damage = { nodeId: 'c', kind: 'missing', detail: '', diskFailing: true } as const;
  const conditions = damageConditions(damage).map(encodeCondition);
  const peers = { a: '', b: '', c: '' };
  const health = new ClusterHealth({
    nodeId: 'a',
    engine: { onState: () => undefined, knownPeers: peers, folder: { record: { peers, clusterId: '1' } } },
    peers: {
      statuses: new Map([['c', { id: 'c', health: NodeHealth.NO_QUORUM, conditions }]]),
      contactWith: () => 'full',
    },
    directory: { siteOf: () => '' },
    members: () => [],
    damageOf: () => [],
    logger: silentLogger,
  } as unknown as ClusterHealthDependencies);
  const list = health.listFor([
    healthy('a'),
    healthy('b'),
    { id: 'c', health: NodeHealth.UNREACHABLE, conditions },
  ]);
  expect(list.map(({ id }) => id)).toEqual(['DISK_FAILING', 'NODE_DAMAGED', 'NO_FAULT_TOLERANCE']);
});

it.each([
  ['a crash', false, true],
  ['a planned restart', true, false],
])('after %s, judges a member that runs but has no majority', async (_, isPlanned, isDown) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const engine = {
    state: { name: 'running' },
    onState: vi.fn<(listener: (state: object) => void) => void>(),
    knownPeers: {},
    folder: { record: { peers: {} } },
  };
  const health = new ClusterHealth({
    nodeId: 'a',
    engine,
    logger: silentLogger,
    member: () => undefined,
    members: () => [],
    hasDiskFault: () => false,
    isRaftPortBlocked: () => false,
    ownStatus: () => ({ id: 'a' }),
    peers: { statuses: new Map(), addresses: new Map(), announcedConditions: [], contactWith: () => 'full' },
    directory: { siteOf: () => '' },
  } as unknown as ClusterHealthDependencies);
  health.start();
  onTestFinished(async () => health.close());
  for (const state of [{ name: 'restarting', isPlanned }, engine.state])
    engine.onState.mock.calls[0]?.[0](state);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(health.conditions.own.some(({ id }) => id === 'NODE_DOWN')).toBe(isDown);
});
