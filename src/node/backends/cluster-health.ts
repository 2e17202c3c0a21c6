import type { Logger } from 'pino';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { Job } from '../../platform/jobs/job.js';
import type { Rest } from '../../platform/jobs/rest.js';
import {
  Conditions,
  decodeCondition,
  type Condition,
  type ListedCondition,
} from '../conditions/conditions.js';
import { nodeConditions } from '../conditions/node-conditions.js';
import type { NodeClient } from '../peers/node-client.js';
import type { NodeDirectory } from '../peers/node-directory.js';
import type { PeerMonitor } from '../peers/peer-monitor.js';
import { isUnderRepair } from '../repair/repair-conditions.js';
import { clusterConditions, nodeDown, type MemberView } from '../status/cluster-conditions.js';
import type { NodeStatus } from '../status/cluster.js';

/** Milliseconds between the checks that `PeerMonitor` does not make. */
const interval = 3_000;
/** Milliseconds that a planned restart of the member may take. */
const restartTime = 5_000;

export type ClusterHealthDependencies = {
  readonly nodeId: string;
  readonly engine: Engine;
  readonly peers: PeerMonitor;
  readonly directory: Pick<NodeDirectory, 'siteOf'>;
  readonly calls: Pick<NodeClient, 'probe'>;
  /** All as of the last check. */
  readonly member: () => MemberStatus | undefined;
  readonly members: () => readonly ClusterMember[];
  readonly ownStatus: () => NodeStatus;
  readonly hasDiskFault: () => boolean;
  readonly isRaftPortBlocked: () => boolean;
  /** What a damaged node has reported on its Raft port, which may be the only one that it can use. */
  readonly damageOf: (nodeId: string) => readonly Condition[];
  readonly logger: Logger;
  readonly rest: Rest | undefined;
};

/** Feeds a node's list of conditions with what its probes tell about the cluster. It writes nothing to the store. */
export class ClusterHealth {
  readonly conditions: Conditions;
  private readonly job: Job;
  /** By node id, until `PeerMonitor` has probed that node. Undefined: no response. */
  private readonly earlyStatuses = new Map<string, NodeStatus | undefined>();
  /** By node id. A node's conditions do not end because it is silent. */
  private readonly lastKnown = new Map<string, readonly Condition[]>();
  private divergedMembers: ReadonlySet<string> = new Set();
  /** When etcd ended, by `performance.now`. Undefined once it responds again. */
  private endedAt: number | undefined;

  constructor(private readonly dependencies: ClusterHealthDependencies) {
    const { engine, peers, logger, rest } = dependencies;
    this.conditions = new Conditions(logger, () => this.derive(), {
      announcedByOthers: () => peers.announcedConditions,
      rest,
    });
    this.job = new Job({
      name: 'cluster_health',
      observer: undefined,
      interval,
      rest,
      run: async () => this.check(),
    });
    let isPlanned = false;
    engine.onState((state) => {
      if (state.name === 'restarting') {
        this.endedAt ??= performance.now();
        isPlanned = state.isPlanned;
        // Without a majority, the new process runs but doesn't respond.
      } else if (state.name === 'running' && isPlanned) this.endedAt = undefined;
    });
  }

  /** Call this once the node's data is trusted, before it has found a majority. */
  start(): void {
    this.conditions.watch(() => this.own);
    this.job.start();
  }

  /** The list for a status. `nodes`: as they have just responded, so that the list agrees with the rest of the status. */
  listFor(nodes: readonly NodeStatus[]): ListedCondition[] {
    return this.conditions.encode(() => this.derive(nodes));
  }

  async close(): Promise<void> {
    await Promise.all([this.job.close(), this.conditions.close()]);
  }

  private get own(): Condition[] {
    const { nodeId, engine, member, hasDiskFault, isRaftPortBlocked } = this.dependencies;
    const conditions: Condition[] = [];
    if (member() && engine.state.name === 'running') this.endedAt = undefined;
    // A disk fault is the better explanation, and all nodes see it in the status.
    if (performance.now() - (this.endedAt ?? Infinity) >= restartTime && !hasDiskFault())
      conditions.push(nodeDown(nodeId, 'its etcd member has exited and has not come back'));
    if (isRaftPortBlocked())
      conditions.push({
        id: 'RAFT_PORT_BLOCKED',
        severity: 'warning',
        nodeId,
        message: `The other nodes cannot connect to the Raft port of ${nodeId}, so it cannot lead the cluster.`,
        remedy: 'Check its firewall.',
      });
    return conditions;
  }

  /** Never throws. */
  private async check(): Promise<void> {
    const { engine, peers, calls, member } = this.dependencies;
    if (peers.isStarted) {
      const isWhole = this.views().every(({ isSilent }) => !isSilent);
      if (isWhole) this.divergedMembers = new Set();
      else if (member()?.hasLeader) this.divergedMembers = await engine.diverged();
      return;
    }
    // The monitor also sets the clock, so it waits for a majority. Until then, its addresses come from the member's files.
    await Promise.all(
      [...peers.addresses].map(async ([id, address]) => {
        const response = await calls.probe(address).catch(() => undefined);
        this.earlyStatuses.set(id, response?.node);
      }),
    );
  }

  private derive(asked?: readonly NodeStatus[]): Condition[] {
    const { nodeId, engine, damageOf } = this.dependencies;
    const members = this.views(asked);
    // A damaged node is no member for a part of its repair.
    const others = Object.keys(engine.folder.record.peers).filter((id) => id !== nodeId);
    const reported = [
      ...members.flatMap((member) => this.conditionsOf(member)),
      ...others.flatMap((id) => damageOf(id)),
      // The status of a node that has just missed a request has its last known damage.
      ...(asked ?? []).filter(({ health }) => health === NodeHealth.UNREACHABLE).flatMap(reportedIn),
    ];
    const current = reported.filter(({ isStale }) => !isStale);
    const repairs = current.filter((one) => isUnderRepair({ conditions: [one] }));
    return [
      ...reported,
      ...clusterConditions({
        nodeId,
        members,
        underRepair: repairs.map((one) => one.nodeId),
        isRepairBlocked: current.some((one) => one.id === 'REPAIR_BLOCKED' && one.nodeId === nodeId),
        hasJoined: engine.folder.record.clusterId !== undefined,
      }),
    ];
  }

  private conditionsOf({ id, status }: MemberView): readonly Condition[] {
    if (!status) return (this.lastKnown.get(id) ?? []).map((one) => ({ ...one, isStale: true }));
    const conditions = [...reportedIn(status), ...nodeConditions(status)];
    // Another node takes over what this one has reported about the whole cluster.
    this.lastKnown.set(
      id,
      conditions.filter(({ nodeId }) => nodeId === id),
    );
    return conditions;
  }

  private views(asked: readonly NodeStatus[] = []): MemberView[] {
    const { nodeId, engine, peers, directory, members, ownStatus } = this.dependencies;
    const listed = members().filter(({ name }) => name !== '');
    const known = listed.some(({ name }) => name === nodeId)
      ? listed
      : [...new Set([nodeId, ...Object.keys(engine.knownPeers)])].map((name) => ({
          name,
          id: '',
          learner: false,
        }));
    const { statuses } = peers;
    return known
      .map(({ name: id, id: memberId, learner }): MemberView => {
        const contact = peers.contactWith(id);
        const isEarly = contact === 'unknown';
        const probed = isEarly ? this.earlyStatuses.get(id) : statuses.get(id);
        const fresh = asked.find((node) => node.id === id);
        const latest = fresh ?? (id === nodeId ? ownStatus() : probed);
        const status = latest?.health === NodeHealth.UNREACHABLE ? undefined : latest;
        const wasAsked = fresh !== undefined || !isEarly || this.earlyStatuses.has(id);
        const isSilent = !status && wasAsked && contact !== 'raft-only';
        const diverged = isSilent && (fresh?.diverged ?? this.divergedMembers.has(memberId));
        return { id, learner, site: directory.siteOf(id), status, isSilent, diverged };
      })
      .sort((a, b) => (a.id < b.id ? -1 : 1));
  }
}

/** The conditions that a node has listed in its status. */
export function reportedIn({ conditions = [] }: Pick<NodeStatus, 'conditions'>): Condition[] {
  return conditions.map(({ nodeId = '', id = '', severity = 0, message = '', remedy = '' }) =>
    decodeCondition(nodeId, { id, severity, message, remedy }),
  );
}
