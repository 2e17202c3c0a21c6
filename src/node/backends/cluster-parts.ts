import { join } from 'node:path';
import type { Logger } from 'pino';
import { NodeService } from '../../api/holdfast/internal/v1/node_pb.js';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import type { OtherNodes } from '../blobs/replicated-blobs.js';
import type { ClusterConfig, Config } from '../../config/config.js';
import { ReadinessLinks } from '../dns/readiness-links.js';
import { MemberErasure } from '../erasure/member-erasure.js';
import { LeaderLink, type LeaderAddress } from '../forwarding/leader-link.js';
import { WriterLinks } from '../forwarding/writer-links.js';
import { isInGoodOrder } from '../leadership/job-runner.js';
import { Leadership } from '../leadership/leadership.js';
import { ClusterMigration } from '../migrations/cluster-migration.js';
import { ClusterSchema } from './cluster-schema.js';
import type { NodeIdentity } from '../../rpc/node-view.js';
import type { PortCertificates } from '../../transport/network/certificates.js';
import type { ServiceClock } from '../clock/service-clock.js';
import { Detours, type DetourDependencies } from '../detours/detours.js';
import { LiveLinks } from '../peers/live-links.js';
import { LiveSignalClient } from '../peers/live-signal-client.js';
import type { NodeClient } from '../peers/node-client.js';
import type { NodeDirectory } from '../peers/node-directory.js';
import { PeerMonitor } from '../peers/peer-monitor.js';
import type { Cluster, ClusterStatus } from '../status/cluster.js';
import { NodeStatusReporter } from '../status/node-status-reporter.js';
import { OwnCopy } from '../survivor/own-copy.js';
import type { StoredCluster } from '../survivor/stored-cluster.js';
import { ClusterBlobs } from './cluster-blobs.js';
import { ClusterHealth } from './cluster-health.js';
import { ClusterRepair } from './cluster-repair.js';
import { ClusterTrust } from './cluster-trust.js';
import { createJoining } from './cluster-joining.js';
import { NodeState } from './node-state.js';

export type ClusterOptions = {
  readonly config: Config;
  readonly settings: ClusterConfig;
  readonly logger: Logger;
  readonly certificates: PortCertificates;
  readonly jobObserver: JobObserver;
};

export type ClusterContext = ClusterOptions & {
  readonly engine: Engine;
  readonly clock: ServiceClock;
  /** Aborts when the node stops. */
  readonly signal: AbortSignal;
  /** Ends the node for good. */
  readonly fail: (error: Error) => void;
  readonly status: () => Promise<ClusterStatus>;
};

/** Creates the parts of a node and connects them. Nothing runs yet. */
export class ClusterParts {
  readonly state = new NodeState();
  readonly trust: ClusterTrust;
  readonly directory: NodeDirectory;
  readonly nodeClient: NodeClient;
  readonly peers: PeerMonitor;
  readonly leadership: Leadership;
  readonly joining: Cluster['joining'];
  readonly liveLinks: LiveLinks;
  readonly live: LiveSignalClient;
  readonly readinessLinks: ReadinessLinks;
  readonly detours: Detours;
  readonly leaderLink: LeaderLink;
  readonly writerLinks: WriterLinks;
  readonly schema: ClusterSchema;
  readonly migration: ClusterMigration;
  readonly health: ClusterHealth;
  readonly blobs: ClusterBlobs;
  readonly ownCopy: OwnCopy;
  readonly repair: ClusterRepair;
  readonly erasure: MemberErasure;
  readonly reporter: NodeStatusReporter;

  constructor(readonly context: ClusterContext) {
    const { config, settings, engine, clock } = context;
    const { state } = this;
    const { nodeId } = settings;
    const shared = {
      ...context,
      nodeId,
      nodeFolder: join(config.serverData, nodeId),
      member: () => state.member,
      members: () => state.members,
    };
    const trust = new ClusterTrust({
      ...shared,
      hasLeader: () => state.member?.hasLeader === true,
      healthOf: (id) => this.peers.statuses.get(id)?.health,
    });
    const { directory, nodeClient } = trust;
    const peers = new PeerMonitor({
      ...shared,
      directory,
      calls: nodeClient,
      raft: engine.peers,
      identity: () => this.identity,
      onReachable: () => state.chat?.repairCopies(),
      onSettings: (id, digests) => this.reporter.comparison.note(id, digests),
    });
    const linked = { ...shared, trust, directory, nodeClient, calls: nodeClient, peers };
    const leadership = new Leadership({
      ...linked,
      isServing: () => this.serving,
      isStorePrompt: () => state.store?.isPrompt === true,
      isStoreWaiting: () => state.store?.isWaiting === true,
    });
    this.trust = trust;
    this.directory = directory;
    this.nodeClient = nodeClient;
    this.peers = peers;
    this.leadership = leadership;
    this.joining = createJoining({ ...linked, leadership, store: () => state.store });
    this.liveLinks = new LiveLinks(nodeClient);
    this.live = new LiveSignalClient(this.liveLinks, () => peers.addresses);
    this.readinessLinks = new ReadinessLinks(nodeClient, (id) => peers.addresses.get(id));
    this.detours = new Detours({ nodeId, config, relays: () => this.relays() });
    this.leaderLink = new LeaderLink(nodeClient);
    this.writerLinks = new WriterLinks({
      nodeId,
      toLeader: this.leaderLink,
      toStandby: new LeaderLink(nodeClient),
      peers: () => [...peers.statuses.values()].filter(isInGoodOrder).map(({ id }) => id),
      addressOf: (id) => this.forwardingAddress(id),
    });
    this.schema = new ClusterSchema({
      ...linked,
      serverData: config.serverData,
      onHoldChange: () => state.announce(state.own),
      announce: async () => directory.announce(nodeId, state.own),
    });
    this.migration = new ClusterMigration({
      ...linked,
      serverData: config.serverData,
      listMembers: async () => this.listMembers(),
    });
    this.health = new ClusterHealth({
      ...linked,
      rest: context.jobObserver.rest,
      ownStatus: () => this.reporter.status(state.member),
      hasDiskFault: () => this.reporter.hasFault,
      isRaftPortBlocked: () => leadership.isRaftPortBlocked,
      damageOf: (id) => this.repair.damageOf(id),
    });
    const { conditions } = this.health;
    this.blobs = new ClusterBlobs({
      ...linked,
      s3: config.files.s3,
      conditions,
      otherNodes: () => this.otherNodes,
      isMyTurn: () => state.runsJobs,
    });
    const adopt = (stored: StoredCluster): void => this.adopt(stored);
    this.ownCopy = new OwnCopy({ ...shared, peers: () => engine.knownPeers, onRead: adopt });
    this.repair = new ClusterRepair({ ...linked, leadership, conditions, adopt });
    this.erasure = new MemberErasure({ ...shared, now: clock.now, others: () => peers.statuses.values() });
    this.reporter = new NodeStatusReporter({
      ...linked,
      conditions,
      ownCopy: this.ownCopy,
      commitSecret: () => directory.commitSecret,
      addresses: () => state.own,
      missing: () => state.reports.missing,
      unindexedMessages: () => state.reports.unindexedMessages,
      // Other nodes leave jobs and writes to a healthy node.
      reaches: (member) => state.reaches(member) && !this.migration.isWaiting,
      isFit: () => leadership.isFit,
    });
  }

  get identity(): NodeIdentity {
    return { clusterId: this.state.clusterId, nodeId: this.context.settings.nodeId };
  }

  /** False while the member is defragmented or restarted, because it does not answer then, and other nodes can. */
  get serving(): boolean {
    return (
      this.state.reaching && !this.context.engine.maintenance.defragmenting && !this.trust.pki?.restarting
    );
  }

  /** The other nodes that keep files. */
  get otherNodes(): OtherNodes {
    const voters = this.state.members
      .filter(({ learner }) => !learner)
      .map(({ name, address }) => name || address);
    return { addresses: this.peers.addresses, voters: new Set(voters), self: this.context.settings.nodeId };
  }

  /** Undefined if this node's member does not answer. */
  async listMembers(): Promise<readonly ClusterMember[] | undefined> {
    const members = await this.context.engine.membership.list().catch(() => undefined);
    if (members) this.state.members = members;
    return members;
  }

  /** Trusts what this node's files say about the cluster, until its member serves. */
  private adopt(stored: StoredCluster): void {
    this.trust.adopt(stored);
    this.state.clusterId = stored.clusterId;
    this.state.members = stored.members;
  }

  /** Healthy nodes first. */
  private relays(): ReturnType<DetourDependencies['relays']> {
    const { peers, nodeClient } = this;
    const isHealthy = (id: string): boolean => peers.statuses.get(id)?.health === NodeHealth.HEALTHY;
    const nodes = [...peers.addresses].sort(([a], [b]) => Number(isHealthy(b)) - Number(isHealthy(a)));
    return new Map(nodes.map(([id, node]) => [id, () => nodeClient.duplex(NodeService.method.tunnel, node)]));
  }

  private forwardingAddress(nodeId: string): LeaderAddress | undefined {
    const { commitSecret } = this.directory;
    const node = this.peers.addresses.get(nodeId);
    return node && commitSecret !== undefined ? { ...node, commitSecret } : undefined;
  }
}
