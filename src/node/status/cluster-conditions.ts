import { NodeFault, NodeHealth, NodeRole, SiteLoss, SpaceLevel } from '../../api/holdfast/v1/cluster_pb.js';
import type { Condition } from '../conditions/conditions.js';
import { faultsToleratedNow, type NodeStatus } from './cluster.js';
import { siteStatus } from './site-status.js';

/** What this node knows about a member, which may be itself. */
export type MemberView = {
  readonly id: string;
  readonly learner: boolean;
  readonly site: string;
  /** Undefined unless it responds. */
  readonly status: NodeStatus | undefined;
  /** It responds on no port. False if it has not been probed yet. */
  readonly isSilent: boolean;
  /** It has stopped because its data differs. */
  readonly diverged: boolean;
};

export type ClusterView = {
  readonly nodeId: string;
  /** Sorted by id. */
  readonly members: readonly MemberView[];
  /** Nodes that are damaged or catching up after a repair. They are no voters for a part of that time. */
  readonly underRepair: readonly string[];
  /** This node has found too few intact nodes for its own repair. */
  readonly isRepairBlocked: boolean;
  /** False while this node waits to create or join its cluster. */
  readonly hasJoined: boolean;
};

/** The conditions that follow from the statuses of all nodes together. */
export function clusterConditions(view: ClusterView): Condition[] {
  const current = { ...view, members: view.members.map(withOwnRole) };
  return [availability, faultTolerance, sites, links, data, versions].flatMap((derive) => derive(current));
}

/** The list of members is old while this node's etcd doesn't respond, so a learner may have been promoted. */
function withOwnRole(member: MemberView): MemberView {
  const role = member.status?.role;
  return role === NodeRole.FOLLOWER || role === NodeRole.LEADER ? { ...member, learner: false } : member;
}

/** `cause`: a clause. Undefined if the node does not respond at all. */
export function nodeDown(nodeId: string, cause?: string): Condition {
  return {
    id: 'NODE_DOWN',
    severity: 'warning',
    nodeId,
    message:
      cause === undefined
        ? `${nodeId} is down or cut off from the network.`
        : `${nodeId} is running, but is out of service because ${cause}.`,
    remedy:
      cause === undefined
        ? 'Check its machine and start it. If the machine is gone for good, replace the node (docs/admin/failures.md).'
        : 'Check its log, and run "holdfast doctor" on its machine.',
  };
}

function isHealthy({ status }: MemberView): boolean {
  return status?.health === NodeHealth.HEALTHY;
}

function isOut(member: MemberView): boolean {
  return member.isSilent || (member.status !== undefined && !isHealthy(member));
}

/** Writes "a, b and c", as the clients do. */
const listFormat = new Intl.ListFormat('en-GB');

function namesOf(members: readonly MemberView[]): string {
  return members.map(({ id }) => id).join(', ');
}

function faultOf({ status }: MemberView): string | undefined {
  if (status?.fault === NodeFault.DISK_FULL) return 'its disk is full';
  return status?.fault === NodeFault.DISK_FAILING ? 'its disk is reporting errors' : undefined;
}

function availability({
  nodeId,
  members,
  underRepair,
  isRepairBlocked,
  hasJoined,
}: ClusterView): Condition[] {
  // A damaged node probes nobody. It learns from its repair whether the others have a majority.
  const hasMajority = members.some(isHealthy) || (underRepair.includes(nodeId) && !isRepairBlocked);
  const down = members.filter(isOut).flatMap((member) => {
    if (member.isSilent) return [nodeDown(member.id)];
    const hasRole = (member.status?.role ?? NodeRole.UNSPECIFIED) !== NodeRole.UNSPECIFIED;
    const symptom = hasRole
      ? 'it has lost contact with the other nodes on their Raft ports, or its disk is hanging'
      : 'its etcd member is not responding';
    // Without a majority, every node shows these symptoms.
    const cause = faultOf(member) ?? (hasMajority ? symptom : undefined);
    return cause === undefined ? [] : [nodeDown(member.id, cause)];
  });
  if (hasMajority) return down;
  const silent = members.filter(({ isSilent }) => isSilent);
  const missing = silent.length > 0 ? ` It gets no response from ${namesOf(silent)}.` : '';
  return [
    {
      id: 'NO_MAJORITY',
      severity: 'critical',
      nodeId,
      isExpected: !hasJoined,
      message: `${nodeId} cannot reach a majority of the nodes, so it is not serving requests.${missing}`,
      remedy:
        'Start the other nodes, and check the network between them. If most of them are gone for good, see docs/admin/failures.md.',
    },
    ...down,
  ];
}

function faultTolerance({ nodeId, members, underRepair }: ClusterView): Condition[] {
  const voters = members.filter(({ learner }) => !learner);
  const out = voters.filter(isOut);
  // A node that is out of service may not know all members, so it believes a healthy one.
  const isServedByOthers = out.some(({ id }) => id === nodeId) && members.some(isHealthy);
  // Around an outage, a node can be healthy while its probes of the others still fail.
  const hasTooFew = 2 * out.length >= voters.length && !isServedByOthers;
  // Without a majority, the working nodes are out of service too.
  const causes = out.filter((member) => member.isSilent || faultOf(member) !== undefined);
  const named = hasTooFew && causes.length > 0 ? causes : out;
  const absent = [...new Set([...named.map(({ id }) => id), ...underRepair])].sort();
  const names = listFormat.format(absent);
  if (absent.length > 0 && faultsToleratedNow(voters.length, voters.length - out.length) === 0)
    return [
      {
        // In a rolling restart, some node is always missing, but none for long.
        id: 'NO_FAULT_TOLERANCE',
        severity: 'critical',
        nodeId: '',
        variant: names,
        ...(partialView(nodeId, members) ?? {
          message: hasTooFew
            ? `No fault tolerance: ${names} ${absent.length > 1 ? 'seem' : 'seems'} to be unavailable, and too few nodes are in service for a majority.`
            : `No fault tolerance: without ${names}, the next node failure stops the cluster.`,
          remedy: `Bring ${names} back now, and do not restart any other node until then.`,
        }),
      },
    ];
  if (members.length !== 2 || voters.length !== 2) return [];
  return [
    {
      id: 'TWO_NODES',
      severity: 'warning',
      nodeId: '',
      message: 'The cluster has only two nodes, so it stops if either one fails.',
      remedy: 'Add a third node (docs/admin/cluster.md).',
    },
  ];
}

/** Undefined unless this node misses nodes that a healthy one still reaches. Then it can't count those in service. */
function partialView(
  nodeId: string,
  members: readonly MemberView[],
): Pick<Condition, 'message' | 'remedy'> | undefined {
  const reached = members
    .filter((member) => member.id !== nodeId && isHealthy(member))
    .flatMap(({ status }) => (status?.roundTrips ?? []).map((trip) => trip.nodeId));
  const hidden = members.flatMap(({ id, isSilent }) => (isSilent && reached.includes(id) ? id : []));
  if (hidden.length === 0) return undefined;
  const names = listFormat.format(hidden);
  return {
    message: `Fault tolerance is unknown: ${nodeId} cannot reach ${names}, although other nodes can.`,
    remedy: `Check the network from ${nodeId} to ${names}, and do not restart any node until it works.`,
  };
}

function sites({ members }: ClusterView): Condition[] {
  const all = siteStatus(
    members.map((member) => {
      const health = isOut(member) ? NodeHealth.UNREACHABLE : NodeHealth.HEALTHY;
      return { learner: member.learner, status: { id: member.id, site: member.site, health } };
    }),
  ).sites;
  const critical = all.filter(({ lossNow }) => lossNow === SiteLoss.NOT_SURVIVED).map(({ name }) => name);
  if (all.length < 2 || critical.length === 0) return [];
  return [
    {
      id: 'SITE_CRITICAL',
      severity: 'warning',
      nodeId: '',
      message: `Losing the site ${critical.join(' or ')} would stop the cluster.`,
      remedy: 'Start any stopped nodes, or spread the nodes over more sites (docs/admin/cluster.md#sites).',
    },
  ];
}

/** One condition for each node that others cannot reach, however many have noticed. */
function links({ members }: ClusterView): Condition[] {
  return members.flatMap(({ id, isSilent }): Condition[] => {
    const linkFrom = ({ status }: MemberView) => status?.brokenLinks?.find(({ nodeId }) => nodeId === id);
    const sources = members.filter((member) => linkFrom(member) !== undefined);
    const link = sources[0] && linkFrom(sources[0]);
    if (!link || isSilent) return [];
    const { address = '', reason = '' } = link;
    return [
      {
        id: 'PEER_LINK_BROKEN',
        severity: 'critical',
        nodeId: id,
        message: `${id} responds on its Raft port, but not at ${address}, so ${namesOf(sources)} cannot exchange files or old messages with it.`,
        remedy: `Check that Holdfast is responding on ${id}, and that firewalls allow this port. The last error was: ${reason}.`,
      },
    ];
  });
}

function data({ members }: ClusterView): Condition[] {
  const conditions = members
    .filter(({ diverged }) => diverged)
    .map(({ id }): Condition => ({
      id: 'DATA_DIFFERS',
      severity: 'critical',
      nodeId: id,
      message: `${id} has stopped because its data differs from the data on the other nodes.`,
      remedy:
        'Check that machine for faults, then start the node so that it can repair itself (docs/admin/failures.md).',
    }));
  if (members.some(({ status }) => status?.diverged))
    conditions.push({
      id: 'DATA_DIFFERS',
      severity: 'critical',
      nodeId: '',
      message: 'etcd found that the nodes hold different data, so all writes are blocked.',
      remedy: 'Replace the node whose data differs, then clear the alarm (docs/admin/failures.md).',
    });
  // All nodes store the same data, so they fill up together.
  const remedy = 'Raise store_quota_bytes, or keep fewer messages (docs/admin/storage.md#space).';
  const isFull = members.some(({ status }) => status?.space === SpaceLevel.FULL);
  if (isFull)
    conditions.push({
      id: 'DATABASE_FULL',
      severity: 'critical',
      nodeId: '',
      remedy,
      message: 'The database is full, so chat messages and new accounts are rejected.',
    });
  if (isFull || members.some(({ status }) => status?.space === SpaceLevel.LOW))
    conditions.push({
      id: 'DATABASE_LOW',
      severity: 'warning',
      nodeId: '',
      remedy,
      message: 'The database has used over 70% of its quota.',
    });
  return conditions;
}

function versions({ members }: ClusterView): Condition[] {
  const all = new Set(members.flatMap(({ status }) => (status?.version ? [status.version] : [])));
  if (all.size < 2) return [];
  return [
    {
      id: 'VERSIONS_DIFFER',
      severity: 'warning',
      nodeId: '',
      message: `The nodes run different versions of Holdfast: ${[...all].sort().join(' and ')}.`,
      remedy: 'Finish the upgrade (docs/admin/upgrade.md).',
    },
  ];
}
