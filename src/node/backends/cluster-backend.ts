import { join } from 'node:path';
import type { LiveShare } from '../../chat/presence/live-signals.js';
import type { IndexResponse, IndexQuery } from '../../features/messaging/search/search-index.js';
import type { Electorate } from '../../features/identity/single-sign-on/break-glass/outage-votes.js';
import type { RemoteWriter } from '../../chat/writer/forwarding/remote-writer.js';
import { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { BlockScheduler } from '../../storage/blobs/block-scheduler.js';
import { EtcdStore } from '../../storage/etcd/etcd-store.js';
import { CachedStore } from '../../storage/kv/cached-store.js';
import { serverHistory } from '../../storage/kv/change-ring.js';
import { BarrierStore } from '../../storage/kv/read-barrier.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store, BatchObserver } from '../../storage/kv/store.js';
import { readStoredTime } from '../clock/clock-monitor.js';
import { machineClock } from '../clock/machine-clock.js';
import { ServiceClock } from '../clock/service-clock.js';
import { peerTlsOf } from '../../config/config.js';
import type { ZoneCluster } from '../dns/cluster-zone.js';
import { nameConditions } from '../conditions/name-conditions.js';
import { clusterRequestTimeout } from '../../rpc/limits/request-deadline.js';
import type { OwnAddresses } from '../peers/node-directory.js';
import { searchRemoteIndexes } from '../peers/remote-search.js';
import { announcedAddresses } from '../public-url/announced-addresses.js';
import type { Addresses } from '../../rpc/request-context.js';
import type { ClusterStatus } from '../status/cluster.js';
import type { Backend, PeerChat } from './backend.js';
import { admissionClient, awaitCondition, awaitTime, retryStore } from './cluster-start.js';
import { ClusterParts, type ClusterOptions } from './cluster-parts.js';
import { ClusterView } from './cluster-view.js';
import { MemberWatch } from './member-watch.js';
import type { NodeState } from './node-state.js';

type BackendOptions = ClusterOptions & {
  /** The PATH in which etcd is searched. */
  readonly path: string | undefined;
  readonly observe: BatchObserver;
};

/** Starts and stops a node of a cluster: its etcd member, the store that uses it, and the connections to the other nodes. */
export class ClusterBackend implements Backend {
  readonly cluster: ClusterView;
  readonly requestTimeout = clusterRequestTimeout;
  readonly alone = false;
  readonly failure: Promise<Error>;
  verified: Promise<void> = Promise.resolve();
  private readonly parts: ClusterParts;
  private readonly state: NodeState;
  private readonly watch: MemberWatch;
  private readonly end = new AbortController();
  private closing: Promise<void> | undefined;

  private constructor(
    private readonly options: BackendOptions,
    private readonly engine: Engine,
    clock: ServiceClock,
  ) {
    let fail: (error: Error) => void = () => undefined;
    this.failure = new Promise((resolve) => (fail = resolve));
    const status = async (): Promise<ClusterStatus> => this.cluster.status();
    this.parts = new ClusterParts({ ...options, engine, clock, signal: this.end.signal, fail, status });
    this.state = this.parts.state;
    this.cluster = new ClusterView(this.parts);
    this.watch = new MemberWatch(this.parts, this.cluster);
    engine.onState((state) => {
      if (state.name === 'stopped' && state.failure) fail(state.failure);
      if (state.name === 'restarting') this.parts.reporter.noteFault(state.reason);
    });
  }

  /** Throws EngineError or FolderError; then nothing was changed. */
  static async open(options: BackendOptions): Promise<ClusterBackend> {
    const { config, settings, path, logger, jobObserver } = options;
    const { nodeId, peers, raftHost, etcdProgram, quotaBytes } = settings;
    const engine = await Engine.open({
      nodeId,
      peers,
      requestAdmission: settings.managed
        ? admissionClient(join(config.serverData, nodeId), logger)
        : undefined,
      guarded: true,
      serverData: config.serverData,
      listenHost: raftHost,
      clientHost: config.host,
      peerTls: peerTlsOf(config),
      etcdPath: etcdProgram,
      path,
      logger,
      jobObserver,
      tuning: { quotaBytes },
    });
    const stored = await readStoredTime(join(config.serverData, nodeId));
    const clock = new ServiceClock(machineClock(), Object.keys(engine.knownPeers).length === 1, stored);
    const backend = new ClusterBackend(options, engine, clock);
    await backend.parts.detours
      .listen()
      .catch((err: unknown) => logger.warn({ err }, 'notifications cannot go through other nodes'));
    return backend;
  }

  async start(beforeAnnouncing?: (store: Store) => Promise<void>): Promise<Store> {
    const { engine, state } = this;
    const { trust, repair, erasure, leadership, ownCopy, health, migration } = this.parts;
    const { conditions } = health;
    conditions.watch(() => migration.conditions);
    await migration.awaitJoin();
    await trust.prepare();
    if (this.end.signal.aborted) throw new StoreError('CLOSED', 'the node was stopped during startup');
    conditions.watch(() => trust.conditions);
    conditions.watch(() => nameConditions(this.nodeId, engine.names.fallingBack));
    await repair.startEngine();
    conditions.watch(() => erasure.conditions);
    conditions.watch(() => leadership.conditions);
    conditions.watch(() => this.parts.detours.conditions);
    erasure.start();
    ownCopy.start();
    health.start();
    state.member = await engine.whenServing();
    state.store = await this.openStore();
    repair.rowCopies.start(state.store);
    await ownCopy.close();
    if (engine.folder.hasData) this.verified = retryStore(this.end.signal, async () => engine.verifyData());
    this.verified.then(
      () => (state.isVerified = true),
      () => undefined,
    );
    return this.takePart(state.store, beforeAnnouncing).catch(async (error: unknown) => {
      // Damaged data may be the cause.
      await this.verified;
      throw error;
    });
  }

  serve(chat: PeerChat): void {
    this.state.chat = chat;
  }

  async close(): Promise<void> {
    this.closing ??= this.stop();
    await this.closing;
  }

  get ready(): boolean {
    return this.cluster.ready;
  }

  get sendsClientsAway(): boolean {
    return this.cluster.sendsClientsAway;
  }

  get leads(): boolean {
    return this.state.leads;
  }

  get runsJobs(): boolean {
    return this.state.runsJobs;
  }

  get raftHost(): string {
    return this.engine.listen.host;
  }

  async openBlobs(turns: BlockScheduler): Promise<BlobStore> {
    return this.parts.blobs.open(turns, this.state.store);
  }

  announce(own: OwnAddresses): void {
    this.state.announce(own);
  }

  /** The configured addresses; by default those of all nodes, starting with this one. */
  get addresses(): Addresses {
    // Somebody else may hold the name of a removed node, and clients would send their tokens there.
    const others = [...this.parts.directory.all]
      .filter(([id]) => id !== this.nodeId && this.cluster.isMember(id))
      .map(([, addresses]) => addresses);
    return announcedAddresses(this.options.config, [this.state.own, ...others]);
  }

  readonly forZone: ZoneCluster = {
    own: () => ({ id: this.nodeId, votes: true, record: this.state.own }),
    members: () =>
      this.state.members
        .filter(({ name }) => name !== '')
        .map(({ name, learner }) => ({ id: name, votes: !learner, record: this.parts.directory.get(name) })),
    ask: async (nodeId) => this.parts.readinessLinks.ask(nodeId),
  };

  /** A node without a majority or without space refuses by itself. */
  readonly remoteWriter = (failed?: readonly RemoteWriter[]): RemoteWriter | undefined => {
    const { store } = this.state;
    if (!store?.answering || this.engine.maintenance.space?.level === 'full') return undefined;
    return this.parts.writerLinks.writer((request) => store.supervise(request), failed);
  };

  get electorate(): Electorate {
    const voters = async () => {
      await this.parts.listMembers();
      return this.parts.otherNodes.voters;
    };
    return { nodeId: this.nodeId, voters };
  }

  share(share: LiveShare): void {
    if (!this.end.signal.aborted) this.parts.live.share(share);
  }

  async searchRemoteIndexes(query: IndexQuery): Promise<IndexResponse | undefined> {
    return searchRemoteIndexes(this.parts.nodeClient, [...this.parts.peers.addresses.values()], query);
  }

  private get nodeId(): string {
    return this.options.settings.nodeId;
  }

  private async openStore(): Promise<EtcdStore> {
    const { maintenance, client } = this.engine;
    const { leadership, leaderLink, repair } = this.parts;
    const options = {
      client,
      full: () => maintenance.space?.level === 'full',
      reserveUsed: () => maintenance.reserveUsed,
      onWritten: (bytes: number) => {
        if (bytes > 0) this.options.jobObserver.rest?.interrupt();
        maintenance.noteWritten(bytes);
        leadership.noteWritten(bytes);
      },
      observe: this.options.observe,
      leaderNode: leaderLink,
      now: this.cluster.clock.now,
      feedHistory: serverHistory,
      onDamage: repair.rowCopies.damaged.note,
      confirm: repair.rowCopies.confirm,
    };
    return retryStore(this.end.signal, () => EtcdStore.open(options));
  }

  private async takePart(
    store: EtcdStore,
    beforeAnnouncing?: (store: Store) => Promise<void>,
  ): Promise<Store> {
    const { schema, migration, trust, peers, leadership, joining, repair } = this.parts;
    this.engine.sharedStatus.hasOnlyCommits = (from, to) => store.hasOnlyCommits(from, to);
    await schema.requireKnown(store);
    this.cluster.conditions.watch(() => schema.hold.conditions);
    await beforeAnnouncing?.(store);
    await awaitCondition(this.end.signal, async () => (await trust.start()) && this.watch.join());
    await migration.awaitSchema(async () => this.watch.meet());
    this.watch.start();
    peers.start();
    leadership.start();
    joining?.start();
    repair.witnesses.wake();
    await awaitTime(this.end.signal, this.cluster.clock, this.options.logger);
    await this.watch.meet();
    return new BarrierStore(new CachedStore(store, { isServing: () => store.answering }));
  }

  private async stop(): Promise<void> {
    const { parts } = this;
    const watching = this.watch.close();
    this.end.abort();
    parts.readinessLinks.close();
    parts.liveLinks.close();
    parts.detours.close();
    const { erasure, schema, ownCopy, health, repair, peers, leadership, trust, joining } = parts;
    const others = [erasure, schema.hold, ownCopy, health, repair, peers, leadership, trust, joining];
    await Promise.all([watching, ...others.map(async (part) => part?.close())]);
    await this.state.store?.close();
    parts.writerLinks.close();
    await leadership.resign();
    parts.nodeClient.close();
    await this.engine.close();
  }
}
