import type { Logger } from 'pino';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import type { Peers } from '../../cluster/etcd-supervisor/peers.js';
import { damagedRecord } from '../../cluster/repair/repair-record.js';
import { RepairStore } from '../../cluster/repair/repair-store.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import type { ClusterConfig } from '../../config/config.js';
import type { Condition, Conditions } from '../conditions/conditions.js';
import type { Leadership } from '../leadership/leadership.js';
import type { PeerMonitor } from '../peers/peer-monitor.js';
import { damageConditions, isUnderRepair } from '../repair/repair-conditions.js';
import { RepairCoordinator } from '../repair/repair-coordinator.js';
import { RowCopies } from '../repair/row-copies.js';
import { SelfRepair } from '../repair/self-repair.js';
import type { Contacts } from '../repair/witness-record.js';
import { Witnesses } from '../repair/witnesses.js';
import type { StoredCluster } from '../survivor/stored-cluster.js';
import { reportedIn } from './cluster-health.js';
import type { ClusterTrust } from './cluster-trust.js';

export type ClusterRepairDependencies = {
  readonly settings: ClusterConfig;
  readonly engine: Engine;
  readonly trust: ClusterTrust;
  readonly peers: PeerMonitor;
  readonly leadership: Leadership;
  readonly conditions: Conditions;
  readonly member: () => MemberStatus | undefined;
  readonly members: () => readonly ClusterMember[];
  readonly adopt: (cluster: StoredCluster) => void;
  readonly fail: (failure: Error) => void;
  readonly logger: Logger;
  readonly jobObserver: JobObserver;
};

/** Detects and repairs damaged data, on this node and on the others (docs/development/design/recovery.md#detecting-damage). */
export class ClusterRepair {
  readonly guard: SelfRepair;
  readonly witnesses: Witnesses;
  readonly rowCopies: RowCopies;
  private readonly coordinator: RepairCoordinator;

  constructor(private readonly dependencies: ClusterRepairDependencies) {
    const { settings, engine, trust, peers, leadership, member, adopt, fail, logger, jobObserver } =
      dependencies;
    const common = { member, logger, jobObserver };
    this.witnesses = new Witnesses({
      ...common,
      nodeFolder: engine.folder.path,
      calls: trust.nodeClient,
      addresses: () => peers.addresses.values(),
      memberRuns: async (id) => engine.peers.answers(engine.knownPeers[id] ?? '', { deadline: 2_000 }),
      contacts: () => this.contacts,
      condemn: async (damage) => this.guard.condemn(damage),
    });
    this.guard = new SelfRepair({
      ...common,
      engine,
      adopt,
      fail,
      configured: settings.peers,
      witnesses: this.witnesses,
      onChange: () => dependencies.conditions.log(),
    });
    this.rowCopies = new RowCopies({
      nodeId: settings.nodeId,
      calls: trust.nodeClient,
      voters: () => dependencies.members().flatMap(({ name, learner }) => (learner ? [] : [name])),
      addressOf: (id) => peers.addresses.get(id),
      repair: async () => this.guard.condemn(damagedRecord),
    });
    const repairs = new RepairStore(engine.client);
    const current = engine.sharedStatus.cache(async () => repairs.current());
    this.coordinator = new RepairCoordinator({
      ...common,
      store: {
        read: async () => repairs.read(),
        write: async (before, change) => repairs.write(before, change).finally(() => current.forget()),
        current: async () => current.get(),
      },
      membership: engine.membership,
      raft: engine.peers,
      clusterId: () => engine.folder.record.clusterId,
      suspects: () => this.suspects,
      isReachedByOthers: async (id) =>
        (await leadership.probeFromOthers(id)).some(({ reachable }) => reachable),
    });
  }

  /** Starts the member once its data can be trusted. Throws like `Engine.start`. */
  async startEngine(): Promise<void> {
    this.dependencies.conditions.watch(() => this.guard.conditions);
    this.dependencies.conditions.watch(() => this.rowCopies.damaged.conditions);
    this.coordinator.start();
    await this.dependencies.engine.start(this.guard);
    this.guard.start();
    this.witnesses.start();
  }

  /** What a damaged node has reported on its Raft port, unless it responds to probes. */
  damageOf(nodeId: string): Condition[] {
    const waiting = this.coordinator.damageOf(nodeId);
    const reported = this.dependencies.peers.statuses.get(nodeId)?.conditions ?? [];
    return waiting && !isUnderRepair({ conditions: reported }) ? damageConditions(waiting) : [];
  }

  /** The same, or what it has reported in its last probe. For a node that has just missed a request. */
  lastDamageOf(nodeId: string): Condition[] {
    const conditions = this.dependencies.peers.statuses.get(nodeId)?.conditions ?? [];
    return isUnderRepair({ conditions }) ? reportedIn({ conditions }) : this.damageOf(nodeId);
  }

  async close(): Promise<void> {
    this.coordinator.close();
    await Promise.all([this.guard.close(), this.witnesses.close(), this.rowCopies.close()]);
  }

  private get others(): [string, string][] {
    const { nodeId, peers } = this.dependencies.engine.folder.record;
    return Object.entries(peers).filter(([id]) => id !== nodeId);
  }

  private get suspects(): Peers {
    const { statuses } = this.dependencies.peers;
    return Object.fromEntries(this.others.filter(([id]) => statuses.get(id)?.health !== NodeHealth.HEALTHY));
  }

  private get contacts(): Contacts | undefined {
    const { member, members, trust } = this.dependencies;
    const clusterId = member()?.clusterId;
    const { all, secrets } = trust.directory;
    if (clusterId === undefined || !secrets.current) return undefined;
    return {
      clusterId,
      members: [...members()],
      records: Object.fromEntries(all),
      secrets: [...secrets.accepted],
      retired: [...secrets.retired],
    };
  }
}
