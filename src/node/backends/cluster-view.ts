import { setTimeout as sleep } from 'node:timers/promises';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { OtherNode } from '../../features/paging/monitors/node-reports.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { ForwardingTarget } from '../forwarding/forwarding-target.js';
import type { Conditions } from '../conditions/conditions.js';
import { isInGoodOrder } from '../leadership/job-runner.js';
import type { NodeIdentity, WebPort } from '../../rpc/node-view.js';
import { webPortsOf } from '../public-url/announced-addresses.js';
import type { ServiceClock } from '../clock/service-clock.js';
import type { Detours } from '../detours/detours.js';
import type { Leadership } from '../leadership/leadership.js';
import { ClusterSecrets } from '../status/cluster-secrets.js';
import { collectClusterStatus } from '../status/cluster-status.js';
import type { Cluster, ClusterStatus, NodeStatus, LocalChunks, ChatReports } from '../status/cluster.js';
import type { OwnCopy } from '../survivor/own-copy.js';
import type { ClusterParts } from './cluster-parts.js';
import type { ClusterRepair } from './cluster-repair.js';
import type { ClusterTrust } from './cluster-trust.js';
import type { NodeState } from './node-state.js';

/** Milliseconds for which another node's question waits for the member. That node waits a second for the answer. */
const memberTimeout = 500;

/** The status of a node and its cluster, for routes, metrics and health conditions. */
export class ClusterView implements Cluster {
  readonly clock: ServiceClock;
  readonly conditions: Conditions;
  readonly leadership: Leadership;
  readonly joining: Cluster['joining'];
  readonly ownCopy: OwnCopy;
  readonly witnesses: ClusterRepair['witnesses'];
  readonly rowCopies: ClusterRepair['rowCopies'];
  readonly peerAccess: ClusterTrust['access'];
  readonly quotaBytes: number;
  readonly forwardingTarget: ForwardingTarget;
  readonly reports: ChatReports;
  readonly detours: Detours;
  readiness?: NonNullable<Cluster['readiness']>;
  private readonly state: NodeState;
  private readonly engine: Engine;
  private readonly nodeId: string;

  constructor(private readonly parts: ClusterParts) {
    const { state, context } = parts;
    this.state = state;
    this.reports = state.reports;
    this.engine = context.engine;
    this.nodeId = context.settings.nodeId;
    this.clock = context.clock;
    this.conditions = parts.health.conditions;
    this.leadership = parts.leadership;
    this.detours = parts.detours;
    this.joining = parts.joining;
    this.ownCopy = parts.ownCopy;
    this.witnesses = parts.repair.witnesses;
    this.rowCopies = parts.repair.rowCopies;
    this.peerAccess = parts.trust.access;
    this.quotaBytes = context.settings.quotaBytes;
    this.forwardingTarget = {
      writer: () => state.chat?.executeForwarded,
      onOperations: () => parts.writerLinks.noteForwarded(),
      commit: async (commit, expires) => {
        if (!state.store) throw new StoreError('UNAVAILABLE', 'the node is still starting');
        return state.store.commitHere(commit, expires);
      },
    };
  }

  get identity(): NodeIdentity {
    return this.parts.identity;
  }

  /** A node whose Raft port is blocked serves, but others do it faster. */
  get ready(): boolean {
    return (
      this.parts.serving &&
      this.state.isVerified &&
      !this.leadership.isRaftPortBlocked &&
      !this.sendsClientsAway
    );
  }

  get sendsClientsAway(): boolean {
    return !this.leadership.isFit && [...this.parts.peers.statuses.values()].some(isInGoodOrder);
  }

  get leaderChanges(): number {
    return this.state.leaderChanges;
  }

  get localChunks(): LocalChunks | undefined {
    return this.parts.blobs.localChunks;
  }

  get upgradeHold(): Cluster['upgradeHold'] {
    return this.parts.schema.hold.current;
  }

  get secrets(): ClusterSecrets {
    return new ClusterSecrets(this.engine.client, this.parts.directory);
  }

  get pki(): Cluster['pki'] {
    return this.parts.trust.pki;
  }

  async status(): Promise<ClusterStatus> {
    // etcd responds to nothing before its first majority.
    const member = this.state.store && (await this.engine.status()).member;
    // Further questions to a frozen member would outlast the request.
    const engine = member && this.engine;
    const own = this.parts.reporter.status(member);
    const members = engine ? await this.parts.listMembers() : this.state.members;
    const { directory, peers, nodeClient } = this.parts;
    const settings = { peers: this.engine.knownPeers };
    const status = await collectClusterStatus(own, members, {
      settings,
      engine,
      directory,
      monitor: peers,
      nodeClient,
      conditionsOf: (id) => this.parts.repair.lastDamageOf(id),
    });
    return { ...status, conditions: this.parts.health.listFor(status.nodes) };
  }

  /** The state of this node, for the other nodes. A member whose disk hangs may not answer, and the node is still there. */
  async node(): Promise<NodeStatus> {
    const fresh = await Promise.race([this.engine.status(), sleep(memberTimeout, undefined, { ref: false })]);
    return fresh ? this.parts.reporter.status(fresh.member) : this.cachedNode;
  }

  isMember(nodeId: string): boolean {
    return nodeId in this.engine.knownPeers || this.state.members.some(({ name }) => name === nodeId);
  }

  get unavailableNodes(): readonly string[] {
    const isHealthy = (id: string): boolean =>
      id === this.nodeId
        ? this.state.reaching
        : this.parts.peers.statuses.get(id)?.health === NodeHealth.HEALTHY;
    return this.state.members
      .filter(({ name, learner }) => learner || !isHealthy(name))
      .map(({ name }) => name);
  }

  get webPorts(): readonly WebPort[] {
    const others = this.state.members.filter(({ name }) => name !== this.nodeId);
    return webPortsOf(
      this.parts.context.config,
      others.map(({ name, address }) => ({ address, web: this.parts.directory.get(name)?.web ?? '' })),
    );
  }

  get monitorReports(): readonly OtherNode[] {
    return this.parts.peers.monitorReports;
  }

  noteStopped(nodeId: string): void {
    this.parts.peers.noteStopped(nodeId);
  }

  get timeZoneData(): ReadonlyMap<string, string> {
    return new Map([...this.parts.peers.statuses].map(([id, status]) => [id, status.timeZoneData]));
  }

  get settingDigests(): Cluster['settingDigests'] {
    return this.parts.reporter.comparison.own;
  }

  get cachedNode(): NodeStatus {
    return this.parts.reporter.status(this.state.member);
  }
}
