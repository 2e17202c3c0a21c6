import { expect, it } from 'vitest';
import { NodeHealth, SiteLoss } from '../../api/holdfast/v1/cluster_pb.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { nodeRepairing } from '../repair/repair-conditions.js';
import { collectClusterStatus, type ClusterStatusDependencies } from './cluster-status.js';

const sites: Readonly<Record<string, string>> = { a: 'x', b: 'x', c: 'y', d: 'y', e: 'z' };
const healthy = (id: string) => ({ id, site: sites[id], health: NodeHealth.HEALTHY });
const voters = ['a', 'b', 'd', 'e'].map((id) => ({ id, name: id, address: id, learner: false }));
const learner = { id: 'c', name: '', address: 'c', learner: true };

/** Of five nodes, all but c respond. */
async function statusOf(members: readonly object[], isRepair: boolean) {
  return collectClusterStatus(
    healthy('a'),
    members as ClusterMember[],
    {
      settings: { peers: Object.fromEntries(Object.keys(sites).map((id) => [id, id])) },
      directory: { get: () => undefined, siteOf: (id: string) => sites[id] },
      monitor: { addresses: new Map(voters.map(({ id }) => [id, id])) },
      nodeClient: { getNode: async (id: string) => Promise.resolve(healthy(id)) },
      conditionsOf: (id: string) => (isRepair && id === 'c' ? [nodeRepairing(id)] : []),
    } as unknown as ClusterStatusDependencies,
  );
}

it.each([
  ['a learner', [...voters, learner]],
  ['no member', voters],
])('finds no fault with the layout while a node under repair is %s', async (_, members) => {
  const status = await statusOf(members, true);
  expect(status.nodes.map(({ id }) => id)).toEqual(Object.keys(sites));
  expect(status).toMatchObject({ faultsToleratedMax: 2, siteLoss: SiteLoss.SURVIVED });
  expect(status).toMatchObject({ faultsToleratedNow: 1, siteLossNow: SiteLoss.NOT_SURVIVED });
  expect(await statusOf(members, false)).toMatchObject({ faultsToleratedMax: 1 });
});
