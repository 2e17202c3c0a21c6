import { createPublicKey } from 'node:crypto';
import type { Logger } from 'pino';
import { NodeHealth, NodeRole } from '../../api/holdfast/v1/cluster_pb.js';
import { keyFingerprint } from '../../cluster/certs/node-certificate.js';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { CachedRead } from '../../cluster/etcd-supervisor/member-status.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { ServiceClock } from '../clock/service-clock.js';
import type { ClusterConfig } from '../../config/config.js';
import type { AuthorityCatchUp } from '../enrolment/authority-catch-up.js';
import { readJoinOutlook } from '../enrolment/join-outlook.js';
import { JoinStore } from '../enrolment/join-store.js';
import type { Condition } from '../conditions/conditions.js';
import { hostOf } from '../../transport/network/bind-address.js';
import type { PortCertificates } from '../../transport/network/certificates.js';
import { NodeClient } from '../peers/node-client.js';
import { NodeDirectory } from '../peers/node-directory.js';
import type { StoredSecrets } from '../peers/node-secrets.js';
import { PeerAccess } from '../peers/peer-access.js';
import { ProcessTokens } from '../peers/process-tokens.js';
import { SecretReconciler } from '../peers/secret-reconciler.js';
import { NodeKeys } from '../pki/node-keys.js';
import { NodePki } from '../pki/node-pki.js';
import type { ClusterStatus } from '../status/cluster.js';
import type { StoredCluster } from '../survivor/stored-cluster.js';
import { createCatchUp } from './cluster-catch-up.js';

/** Milliseconds between checks of the members and the secrets: usually, and at least. */
const interval = 1_000;
const cooldown = 100;

export type ClusterTrustDependencies = {
  readonly settings: ClusterConfig;
  readonly nodeFolder: string;
  readonly engine: Engine;
  readonly certificates: PortCertificates;
  readonly clock: ServiceClock;
  readonly status: () => Promise<ClusterStatus>;
  /** Both at the last check. */
  readonly hasLeader: () => boolean;
  readonly healthOf: (nodeId: string) => NodeHealth | undefined;
  readonly logger: Logger;
  readonly jobObserver: JobObserver;
};

/** The parts with which a node proves itself to the other nodes, and checks them. */
export class ClusterTrust {
  readonly directory: NodeDirectory;
  readonly nodeClient: NodeClient;
  readonly access: PeerAccess;
  /** Undefined unless the node is managed. */
  readonly pki: NodePki | undefined;
  private readonly catchUp: AuthorityCatchUp | undefined;
  /** Undefined if the node is managed. */
  private readonly tokens: ProcessTokens | undefined;
  private readonly reconciler: SecretReconciler;
  private readonly job: Job;
  private readonly stored: CachedRead<StoredSecrets>;
  private members: readonly ClusterMember[] = [];

  constructor(private readonly dependencies: ClusterTrustDependencies) {
    const { settings, nodeFolder, engine, certificates, clock, logger, jobObserver } = dependencies;
    const { nodeId } = settings;
    const { grpc, raft } = certificates;
    const own = settings.managed ? raft : undefined;
    const directory = new NodeDirectory(
      engine.client,
      settings.sites,
      own && keyFingerprint(own.current.cert.toString()),
    );
    const { secrets } = directory;
    this.directory = directory;
    if (own) {
      this.nodeClient = new NodeClient({ own: own.current }, engine.names);
      own.onChange((material) => this.nodeClient.trust({ own: material }));
    } else {
      this.nodeClient = new NodeClient({ grpc: grpc?.current.ca, raft: raft?.current.ca }, engine.names);
      grpc?.onChange(({ ca }) => this.nodeClient.trust({ grpc: ca }));
      raft?.onChange(({ ca }) => this.nodeClient.trust({ raft: ca }));
    }
    this.tokens = own ? undefined : new ProcessTokens(engine.client, directory);
    this.stored = engine.sharedStatus.cache(async () => this.read());
    this.access = new PeerAccess({
      secrets,
      directory,
      tokens: this.tokens,
      managed: own !== undefined,
      members: () => this.members,
      onUnknown: () => {
        this.stored.forget();
        this.job.wake();
      },
    });
    this.reconciler = new SecretReconciler({
      secrets,
      logger,
      listMembers: async () => engine.membership.list(),
      elapsed: () => performance.now(),
    });
    this.pki =
      own &&
      new NodePki({
        nodeId,
        engine,
        directory,
        logger,
        jobObserver,
        certificates: own,
        keys: new NodeKeys({
          directory,
          client: engine.client,
          membership: engine.membership,
          readJoins: async (serializable) =>
            readJoinOutlook(new JoinStore(engine.client), clock.now(), serializable),
          ownPublicKey: createPublicKey(own.current.cert).export({ type: 'spki', format: 'pem' }).toString(),
        }),
        members: () => this.members,
        stateOf: (name) => {
          const health = dependencies.healthOf(name);
          return health === undefined ? 'silent' : health === NodeHealth.HEALTHY ? 'healthy' : 'down';
        },
        host: hostOf(settings.peers[nodeId] ?? ''),
        folder: new PkiFolder(nodeFolder),
        findUnavailable: async () => this.findUnavailable(),
        // Renewing too early does no harm.
        now: () => Math.max(clock.machine.wall(), clock.known ? clock.now() : 0),
      });
    this.catchUp =
      own &&
      createCatchUp({
        engine,
        logger,
        jobObserver,
        hasLeader: dependencies.hasLeader,
        cluster: () => ({ members: this.members, records: directory.all }),
      });
    this.job = new Job({
      name: 'peer_access',
      observer: jobObserver,
      interval,
      cooldown,
      firstDelay: 0,
      rest: jobObserver.rest,
      run: async () => this.check(),
      onError: (err) => logger.debug({ err }, "the members or the nodes' secrets cannot be read now"),
    });
  }

  get conditions(): Condition[] {
    const { settings, hasLeader } = this.dependencies;
    if (this.tokens) return hasLeader() ? this.tokens.conditionsOf(settings.nodeId) : [];
    return [...(this.pki?.conditions ?? []), ...(this.catchUp?.conditions ?? [])];
  }

  /** Call this before the member starts. Throws EngineError REMOVED. */
  async prepare(): Promise<void> {
    await this.catchUp?.start();
    await this.pki?.start();
  }

  /** Trusts the nodes that the member's files name, until the member serves. */
  adopt({ members, records, secrets }: StoredCluster): void {
    this.members = members;
    this.directory.adopt(records);
    if (secrets) this.directory.secrets.adopt(secrets);
  }

  /** Call this once the member serves, until it returns true. */
  async start(): Promise<boolean> {
    try {
      this.members = await this.dependencies.engine.membership.list();
      await this.pki?.seed();
    } catch (err) {
      this.dependencies.logger.debug(
        { err },
        "the members or the cluster's certificate authority (CA) cannot be read yet",
      );
      return false;
    }
    this.job.start();
    return true;
  }

  async close(): Promise<void> {
    await Promise.all([this.job.close(), this.pki?.close(), this.catchUp?.close()]);
  }

  private async read(): Promise<StoredSecrets> {
    const stored = await this.directory.secrets.read();
    this.members = await this.dependencies.engine.membership.list();
    await this.directory.refresh();
    return stored;
  }

  private async check(): Promise<void> {
    const stored = await this.stored.get();
    this.access.recheck();
    await this.reconciler.reconcile(stored, this.members);
  }

  private async findUnavailable(): Promise<string[]> {
    const { nodes } = await this.dependencies.status();
    return nodes
      .filter(({ health, role }) => health !== NodeHealth.HEALTHY || role === NodeRole.LEARNER)
      .map(({ id }) => id);
  }
}
