import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import type { ClusterConfig } from '../../config/config.js';
import { encodeCondition, type Condition } from '../conditions/conditions.js';
import type { NodeClient } from '../peers/node-client.js';
import type { NodeDirectory } from '../peers/node-directory.js';
import type { PeerMonitor } from '../peers/peer-monitor.js';
import { isUnderRepair } from '../repair/repair-conditions.js';
import { faultsTolerated, faultsToleratedNow, type ClusterStatus, type NodeStatus } from './cluster.js';
import { hasSeat, siteStatus } from './site-status.js';

export type ClusterStatusDependencies = {
  readonly settings: Pick<ClusterConfig, 'peers'>;
  /** Undefined if its member would not respond. */
  readonly engine: Pick<Engine, 'diverged'> | undefined;
  readonly directory: NodeDirectory;
  readonly monitor: Pick<PeerMonitor, 'addresses'>;
  readonly nodeClient: Pick<NodeClient, 'getNode'>;
  /** For a node that does not respond now. */
  readonly conditionsOf: (nodeId: string) => readonly Condition[];
};

/** Asks every other node for its status. `members`: none if etcd does not list them; then the configured peers count. */
export async function collectClusterStatus(
  own: NodeStatus,
  members: readonly ClusterMember[] | undefined,
  dependencies: ClusterStatusDependencies,
): Promise<ClusterStatus> {
  const { settings, engine, directory, conditionsOf } = dependencies;
  // The learner of a node that is being repaired has no name until it has started.
  const nameAt = (address: string) =>
    Object.keys(settings.peers).find((id) => settings.peers[id] === address) ?? address;
  const peers = members?.length
    ? members.map((member) => ({ ...member, memberId: member.id, id: member.name || nameAt(member.address) }))
    : Object.entries(settings.peers).map(([id, address]) => ({
        id,
        address,
        learner: false,
        memberId: '',
      }));
  // A node that has just joined has not announced its addresses yet.
  if (engine && peers.some(({ id }) => !directory.get(id))) await directory.refresh().catch(() => undefined);
  // For a part of its repair, a node is no member at all.
  const setAside = Object.entries(settings.peers)
    .filter(([id]) => !peers.some((peer) => peer.id === id))
    .filter(([id]) => isUnderRepair({ conditions: conditionsOf(id) }))
    .map(([id, address]) => ({ id, address, learner: true, memberId: '' }));
  const nodes = await Promise.all(
    [...peers, ...setAside].map(async ({ id, address, learner, memberId }) => {
      const status = { ...(id === own.id ? own : await peerStatus(id, dependencies)), raftAddress: address };
      const conditions = (status.conditions ?? []).map((one) => ({ id: one.id ?? '' }));
      return { learner, memberId, status, isUnderRepair: isUnderRepair({ conditions }) };
    }),
  );
  const isSilent = ({ status }: (typeof nodes)[number]) => status.health === NodeHealth.UNREACHABLE;
  const diverged = engine && nodes.some(isSilent) ? await engine.diverged() : new Set<string>();
  for (const node of nodes) if (isSilent(node)) node.status.diverged = diverged.has(node.memberId);
  const voters = nodes.filter(({ learner }) => !learner);
  const healthy = voters.filter(({ status }) => status.health === NodeHealth.HEALTHY).length;
  const quorum = own.health === NodeHealth.HEALTHY;
  return {
    nodeId: own.id,
    nodes: nodes.map(({ status }) => status).sort((a, b) => (a.id < b.id ? -1 : 1)),
    faultsToleratedNow: quorum ? faultsToleratedNow(voters.length, healthy) : 0,
    faultsToleratedMax: faultsTolerated(nodes.filter(hasSeat).length),
    ...siteStatus(nodes),
  };
}

async function peerStatus(
  id: string,
  { directory, monitor, nodeClient, conditionsOf }: ClusterStatusDependencies,
): Promise<NodeStatus> {
  const addresses = directory.get(id);
  const silent = {
    id,
    serverAddress: addresses?.server ?? '',
    webAddress: addresses?.web ?? '',
    health: NodeHealth.UNREACHABLE,
    conditions: conditionsOf(id).map(encodeCondition),
  };
  const node = monitor.addresses.get(id);
  const status = node && (await nodeClient.getNode(node));
  return status?.site ? status : { ...(status ?? silent), site: directory.siteOf(id) };
}
