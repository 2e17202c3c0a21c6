import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import type { LiveShare } from '../../chat/presence/live-signals.js';
import type { IndexResponse, IndexQuery } from '../../features/messaging/search/search-index.js';
import type { Electorate } from '../../features/identity/single-sign-on/break-glass/outage-votes.js';
import type { ExecuteForwarded, RemoteWriter } from '../../chat/writer/forwarding/remote-writer.js';
import { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { positionOf, sameMoment } from '../../cluster/etcd-supervisor/member-status.js';
import type { CachedRead, MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { Job } from '../../platform/jobs/job.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import type { Rest } from '../../platform/jobs/rest.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { BlockScheduler } from '../../storage/blobs/block-scheduler.js';
import { EtcdStore } from '../../storage/etcd/etcd-store.js';
import { serverHistory } from '../../storage/kv/change-ring.js';
import { BarrierStore } from '../../storage/kv/read-barrier.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store, BatchObserver } from '../../storage/kv/store.js';
import type { OtherNodes } from '../blobs/replicated-blobs.js';
import { readStoredTime } from '../clock/clock-monitor.js';
import { machineClock } from '../clock/machine-clock.js';
import { ServiceClock } from '../clock/service-clock.js';
import { peerTlsOf } from '../../config/config.js';
import type { ClusterConfig, Config } from '../../config/config.js';
import type { ZoneCluster } from '../dns/cluster-zone.js';
import { ReadinessLinks } from '../dns/readiness-links.js';
import { MemberErasure } from '../erasure/member-erasure.js';
import type { ForwardingTarget } from '../forwarding/forwarding-target.js';
import { LeaderLink } from '../forwarding/leader-link.js';
import type { LeaderAddress } from '../forwarding/leader-link.js';
import { WriterLinks } from '../forwarding/writer-links.js';
import type { Conditions } from '../conditions/conditions.js';
import { nameConditions } from '../conditions/name-conditions.js';
import { isInGoodOrder, runsJobs } from '../leadership/job-runner.js';
import { Leadership } from '../leadership/leadership.js';
import { clusterRequestTimeout } from '../../rpc/limits/request-deadline.js';
import type { NodeIdentity } from '../../rpc/node-view.js';
import type { PortCertificates } from '../../transport/network/certificates.js';
import { LiveSignalClient } from '../peers/live-signal-client.js';
import type { NodeClient } from '../peers/node-client.js';
import type { NodeDirectory, OwnAddresses } from '../peers/node-directory.js';
import { standsInForOlder } from '../peers/older-leader.js';
import { PeerMonitor } from '../peers/peer-monitor.js';
import { searchRemoteIndexes } from '../peers/remote-search.js';
import { announcedAddresses } from '../public-url/announced-addresses.js';
import type { Addresses } from '../../rpc/request-context.js';
import { ClusterSecrets } from '../status/cluster-secrets.js';
import { collectClusterStatus } from '../status/cluster-status.js';
import type { Cluster, ClusterStatus, NodeStatus, LocalChunks } from '../status/cluster.js';
import { NodeStatusReporter, isCorrupt } from '../status/node-status-reporter.js';
import { OwnCopy } from '../survivor/own-copy.js';
import type { StoredCluster } from '../survivor/stored-cluster.js';
import type { Backend } from './backend.js';
import { ClusterBlobs } from './cluster-blobs.js';
import { ClusterHealth } from './cluster-health.js';
import { ClusterRepair } from './cluster-repair.js';
import { ClusterSchema } from './cluster-schema.js';
import { admissionClient, awaitCondition, awaitTime, retryStore } from './cluster-start.js';
import { ClusterTrust } from './cluster-trust.js';
import { createJoining } from './cluster-joining.js';

/** Milliseconds between checks of the member. */
const watchInterval = 500;
/** Milliseconds after an election until the probes show the new leader's node as it is. */
const newLeaderTime = 3_000;
/** Milliseconds without a status after which the store tests the member too. */
const slowStatus = 200;
/** Milliseconds between reads of the members, the directory and the disk's free space. */
const reviewInterval = 5_000;
/** Milliseconds for which another node's question waits for the member. That node waits a second for the answer. */
const memberTimeout = 500;

/** A node of a cluster: its etcd member, the store that uses it, and the connections to the other nodes. */
export class ClusterBackend implements Backend, Cluster {
  readonly cluster = this;
  readonly requestTimeout = clusterRequestTimeout;
  /** The member serves, there is a leader, and writes succeed. */
  private reaching = false;
  /** The member's status at the last check; undefined if it gave none. */
  private member: MemberStatus | undefined;
  /** State at the last check. Another node may be the leader by now. */
  leads = false;
  runsJobs = false;
  readonly alone = false;
  readonly failure: Promise<Error>;
  verified: Promise<void> = Promise.resolve();
  private isVerified = false;
  private fail: (error: Error) => void = () => undefined;
  private readonly trust: ClusterTrust;
  private readonly directory: NodeDirectory;
  private readonly nodeClient: NodeClient;
  private readonly live: LiveSignalClient;
  private readonly leaderLink: LeaderLink;
  private readonly writerLinks: WriterLinks;
  private readonly readinessLinks: ReadinessLinks;
  private readonly peers: PeerMonitor;
  readonly leadership: Leadership;
  readonly joining: Cluster['joining'];
  private readonly schema: ClusterSchema;
  private readonly blobs: ClusterBlobs;
  readonly ownCopy: OwnCopy;
  readonly conditions: Conditions;
  private readonly health: ClusterHealth;
  private readonly repair: ClusterRepair;
  private readonly erasure: MemberErasure;
  private readonly reporter: NodeStatusReporter;
  /** The members as this node's member has last listed them. */
  private members: readonly ClusterMember[] = [];
  private readonly listing: CachedRead<void>;
  private clusterId = '';
  private readonly end = new AbortController();
  private own: OwnAddresses = { server: '', web: '' };
  private announced = false;
  /** The last known leader and its term. */
  private leader: string | undefined;
  /** By `performance.now`. */
  private leaderSince = 0;
  leaderChanges = 0;
  missing: Backend['missing'];
  onPeerBack = (): void => undefined;
  executeForwarded?: ExecuteForwarded;
  unindexedMessages = 0;
  packs: Cluster['packs'];
  readiness?: NonNullable<Cluster['readiness']>;
  private store: EtcdStore | undefined;
  private readonly statusJob: Job;
  private readonly rest: Rest | undefined;
  /** By `performance.now`. */
  private nextReview = 0;
  private closing: Promise<void> | undefined;

  private constructor(
    private readonly config: Config,
    private readonly settings: ClusterConfig,
    private readonly engine: Engine,
    private readonly logger: Logger,
    private readonly observe: BatchObserver,
    certificates: PortCertificates,
    readonly clock: ServiceClock,
    jobObserver: JobObserver,
  ) {
    this.rest = jobObserver.rest;
    this.statusJob = new Job({
      name: 'member_status',
      observer: jobObserver,
      firstDelay: 0,
      interval: watchInterval,
      rest: this.rest,
      run: async () => this.checkMember(),
    });
    this.listing = engine.sharedStatus.cache(async () => {
      this.members = await engine.membership.list();
    });
    this.trust = new ClusterTrust({
      ...{ settings, engine, certificates, clock, logger, jobObserver },
      nodeFolder: join(config.serverData, settings.nodeId),
      status: async () => this.status(),
      hasLeader: () => this.member?.hasLeader === true,
      healthOf: (id) => this.peers.statuses.get(id)?.health,
    });
    this.directory = this.trust.directory;
    this.nodeClient = this.trust.nodeClient;
    this.peers = new PeerMonitor({
      ...{
        directory: this.directory,
        calls: this.nodeClient,
        raft: engine.peers,
        clock,
        jobObserver,
      },
      identity: () => this.identity,
      members: () => this.members,
      onReachable: () => this.onPeerBack(),
      onSettings: (id, digests) => this.reporter.comparison.note(id, digests),
    });
    this.leadership = new Leadership({
      ...{ nodeId: settings.nodeId, engine, peers: this.peers, calls: this.nodeClient, logger, jobObserver },
      members: () => this.members,
      member: () => this.member,
      isServing: () => this.serving,
      isStoreWaiting: () => this.store?.isWaiting === true,
    });
    this.joining = createJoining({
      ...{
        config,
        engine,
        directory: this.directory,
        leadership: this.leadership,
        clock,
        logger,
        jobObserver,
      },
      member: () => this.member,
      store: () => this.store,
    });
    this.live = new LiveSignalClient(this.nodeClient, () => this.peers.addresses);
    this.readinessLinks = new ReadinessLinks(this.nodeClient, (id) => this.peers.addresses.get(id));
    this.leaderLink = new LeaderLink(this.nodeClient);
    this.writerLinks = new WriterLinks({
      nodeId: settings.nodeId,
      toLeader: this.leaderLink,
      toStandby: new LeaderLink(this.nodeClient),
      peers: () => [...this.peers.statuses.values()].filter(isInGoodOrder).map(({ id }) => id),
      addressOf: (nodeId) => this.forwardingAddress(nodeId),
    });
    const { nodeId } = settings;
    const { signal } = this.end;
    this.schema = new ClusterSchema({
      ...{ nodeId, engine, logger, signal, serverData: config.serverData, directory: this.directory },
      onHoldChange: () => this.announce(this.own),
      announce: async () => this.directory.announce(nodeId, this.own),
      listMembers: async () => this.listMembers(),
    });
    this.health = new ClusterHealth({
      ...{ nodeId, engine, peers: this.peers, directory: this.directory, calls: this.nodeClient, logger },
      member: () => this.member,
      members: () => this.members,
      rest: this.rest,
      ownStatus: () => this.cachedNode,
      hasDiskFault: () => this.reporter.hasFault,
      isRaftPortBlocked: () => this.leadership.isRaftPortBlocked,
      damageOf: (id) => this.repair.damageOf(id),
    });
    this.conditions = this.health.conditions;
    this.blobs = new ClusterBlobs({
      ...{ s3: config.files.s3, nodeClient: this.nodeClient, logger, signal },
      ...{ nodeId, conditions: this.conditions },
      nodeFolder: join(config.serverData, nodeId),
      otherNodes: () => this.otherNodes,
      isMyTurn: () => this.runsJobs,
    });
    this.ownCopy = new OwnCopy({
      logger,
      nodeFolder: join(config.serverData, nodeId),
      peers: () => engine.knownPeers,
      onRead: (stored) => this.adopt(stored),
    });
    this.repair = new ClusterRepair({
      ...{
        settings,
        engine,
        trust: this.trust,
        peers: this.peers,
        leadership: this.leadership,
        conditions: this.conditions,
        logger,
        jobObserver,
      },
      member: () => this.member,
      members: () => this.members,
      adopt: (stored) => this.adopt(stored),
      fail: (failure) => this.fail(failure),
    });
    this.erasure = new MemberErasure({
      ...{ nodeId, engine, now: clock.now, logger, jobObserver },
      others: () => this.peers.statuses.values(),
    });
    this.reporter = new NodeStatusReporter({
      conditions: this.conditions,
      ...{ config, settings, engine, peers: this.peers, ownCopy: this.ownCopy, clock },
      commitSecret: () => this.directory.commitSecret,
      addresses: () => this.own,
      missing: () => this.missing,
      unindexedMessages: () => this.unindexedMessages,
      reaches: (member) => this.reaches(member),
      isFit: () => this.leadership.isFit,
    });
    this.failure = new Promise((resolve) => {
      this.fail = resolve;
    });
    engine.onState((state) => {
      if (state.name === 'stopped' && state.failure) this.fail(state.failure);
      if (state.name === 'restarting') this.reporter.noteFault(state.reason);
    });
  }

  /** Throws EngineError or FolderError; then nothing was changed. */
  static async open(
    config: Config,
    settings: ClusterConfig,
    path: string | undefined,
    logger: Logger,
    observe: BatchObserver,
    certificates: PortCertificates,
    jobObserver: JobObserver,
  ): Promise<ClusterBackend> {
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
    return new ClusterBackend(config, settings, engine, logger, observe, certificates, clock, jobObserver);
  }

  async start(beforeAnnouncing?: (store: Store) => Promise<void>): Promise<Store> {
    await this.trust.prepare();
    if (this.end.signal.aborted) throw new StoreError('CLOSED', 'the node was stopped during startup');
    this.conditions.watch(() => this.trust.conditions);
    this.conditions.watch(() => nameConditions(this.settings.nodeId, this.engine.names.fallingBack));
    await this.repair.startEngine();
    this.conditions.watch(() => this.erasure.conditions);
    this.conditions.watch(() => this.leadership.conditions);
    this.erasure.start();
    this.ownCopy.start();
    this.health.start();
    this.member = await this.engine.whenServing();
    this.store = await this.openStore();
    this.rowCopies.start(this.store);
    await this.ownCopy.close();
    if (this.engine.folder.hasData)
      this.verified = retryStore(this.end.signal, async () => this.engine.verifyData());
    this.verified.then(
      () => (this.isVerified = true),
      () => undefined,
    );
    return this.takePart(this.store, beforeAnnouncing).catch(async (error: unknown) => {
      // Damaged data may be the cause.
      await this.verified;
      throw error;
    });
  }

  private async takePart(
    store: EtcdStore,
    beforeAnnouncing?: (store: Store) => Promise<void>,
  ): Promise<Store> {
    await this.schema.requireKnown(store);
    this.conditions.watch(() => this.schema.hold.conditions);
    await beforeAnnouncing?.(store);
    await awaitCondition(this.end.signal, async () => (await this.trust.start()) && this.join());
    this.reaching = true;
    this.statusJob.start();
    this.peers.start();
    this.leadership.start();
    this.joining?.start();
    this.witnesses.wake();
    await this.schema.awaitInitial(store);
    await awaitTime(this.end.signal, this.clock, this.logger);
    await this.meet();
    return new BarrierStore(store);
  }

  get identity(): NodeIdentity {
    return { clusterId: this.clusterId, nodeId: this.settings.nodeId };
  }

  get witnesses(): ClusterRepair['witnesses'] {
    return this.repair.witnesses;
  }

  get rowCopies(): ClusterRepair['rowCopies'] {
    return this.repair.rowCopies;
  }

  get raftHost(): string {
    return this.engine.listen.host;
  }

  /** A node whose Raft port is blocked serves, but others do it faster. */
  get ready(): boolean {
    return this.serving && this.isVerified && !this.leadership.isRaftPortBlocked && !this.sendsClientsAway;
  }

  get sendsClientsAway(): boolean {
    return !this.leadership.isFit && [...this.peers.statuses.values()].some(isInGoodOrder);
  }

  get standsInForOlder(): boolean {
    const others = [...this.peers.statuses.values()];
    return standsInForOlder({
      nodeId: this.settings.nodeId,
      leaderId: this.reaching ? this.members.find(({ id }) => id === this.member?.leaderId)?.name : undefined,
      healthy: others.filter(({ health }) => health === NodeHealth.HEALTHY).map(({ id }) => id),
      schemaOf: (id) => this.directory.get(id)?.schema,
    });
  }

  /** False while the member is defragmented or restarted, because it does not answer then, and other nodes can. */
  private get serving(): boolean {
    return this.reaching && !this.engine.maintenance.defragmenting && !this.trust.pki?.restarting;
  }

  async openBlobs(turns: BlockScheduler): Promise<BlobStore> {
    return this.blobs.open(turns, this.store);
  }

  get localChunks(): LocalChunks | undefined {
    return this.blobs.localChunks;
  }

  announce(own: OwnAddresses): void {
    this.own = own;
    this.announced = false;
  }

  /** The configured addresses; by default those of all nodes, starting with this one. */
  get addresses(): Addresses {
    // Somebody else may hold the name of a removed node, and clients would send their tokens there.
    const others = [...this.directory.all]
      .filter(([id]) => id !== this.settings.nodeId && this.isMember(id))
      .map(([, addresses]) => addresses);
    return announcedAddresses(this.config, [this.own, ...others]);
  }

  readonly forZone: ZoneCluster = {
    own: () => ({ id: this.settings.nodeId, votes: true, record: this.own }),
    members: () =>
      this.members
        .filter(({ name }) => name !== '')
        .map(({ name, learner }) => ({ id: name, votes: !learner, record: this.directory.get(name) })),
    ask: async (nodeId) => this.readinessLinks.ask(nodeId),
  };

  get upgradeHold(): Cluster['upgradeHold'] {
    return this.schema.hold.current;
  }

  get quotaBytes(): number {
    return this.settings.quotaBytes;
  }

  get peerAccess(): ClusterTrust['access'] {
    return this.trust.access;
  }

  get secrets(): ClusterSecrets {
    return new ClusterSecrets(this.engine.client, this.directory);
  }

  get pki(): Cluster['pki'] {
    return this.trust.pki;
  }

  /** A node without a majority or without space refuses by itself. */
  readonly remoteWriter = (failed?: readonly RemoteWriter[]): RemoteWriter | undefined => {
    const { store } = this;
    if (!store?.answering || this.engine.maintenance.space?.level === 'full') return undefined;
    return this.writerLinks.writer((request) => store.supervise(request), failed);
  };

  get forwardingTarget(): ForwardingTarget {
    return {
      writer: () => this.executeForwarded,
      onOperations: () => this.writerLinks.noteForwarded(),
      commit: async (commit, expires) => {
        if (!this.store) throw new StoreError('UNAVAILABLE', 'the node is still starting');
        return this.store.commitHere(commit, expires);
      },
    };
  }

  async status(): Promise<ClusterStatus> {
    // etcd responds to nothing before its first majority.
    const member = this.store && (await this.engine.status()).member;
    // Further questions to a frozen member would outlast the request.
    const engine = member && this.engine;
    const own = this.reporter.status(member);
    const members = engine ? await this.listMembers() : this.members;
    const { directory, peers, nodeClient } = this;
    const settings = { peers: this.engine.knownPeers };
    const status = await collectClusterStatus(own, members, {
      settings,
      engine,
      directory,
      monitor: peers,
      nodeClient,
      conditionsOf: (id) => this.repair.lastDamageOf(id),
    });
    return { ...status, conditions: this.health.listFor(status.nodes) };
  }

  /** The state of this node, for the other nodes. A member whose disk hangs may not answer, and the node is still there. */
  async node(): Promise<NodeStatus> {
    const fresh = await Promise.race([this.engine.status(), sleep(memberTimeout, undefined, { ref: false })]);
    return fresh ? this.reporter.status(fresh.member) : this.cachedNode;
  }

  isMember(nodeId: string): boolean {
    return nodeId in this.engine.knownPeers || this.members.some(({ name }) => name === nodeId);
  }

  get unavailableNodes(): readonly string[] {
    const isHealthy = (id: string): boolean =>
      id === this.settings.nodeId
        ? this.reaching
        : this.peers.statuses.get(id)?.health === NodeHealth.HEALTHY;
    return this.members.filter(({ name, learner }) => learner || !isHealthy(name)).map(({ name }) => name);
  }

  get settingDigests(): Cluster['settingDigests'] {
    return this.reporter.comparison.own;
  }

  get cachedNode(): NodeStatus {
    return this.reporter.status(this.member);
  }

  async close(): Promise<void> {
    this.closing ??= this.stop();
    await this.closing;
  }

  private async stop(): Promise<void> {
    this.reaching = false;
    this.end.abort();
    this.readinessLinks.close();
    await Promise.all([
      this.statusJob.close(),
      this.erasure.close(),
      this.schema.hold.close(),
      this.ownCopy.close(),
      this.health.close(),
      this.repair.close(),
      this.peers.close(),
      this.leadership.close(),
      this.trust.close(),
      this.joining?.close(),
    ]);
    await this.store?.close();
    this.writerLinks.close();
    await this.leadership.resign();
    this.nodeClient.close();
    await this.engine.close();
  }

  /** Trusts what this node's files say about the cluster, until its member serves. */
  private adopt(stored: StoredCluster): void {
    this.trust.adopt(stored);
    this.clusterId = stored.clusterId;
    this.members = stored.members;
  }

  private async openStore(): Promise<EtcdStore> {
    const full = () => this.engine.maintenance.space?.level === 'full';
    const onWritten = (bytes: number) => {
      if (bytes > 0) this.rest?.interrupt();
      this.engine.maintenance.noteWritten(bytes);
      this.leadership.noteWritten(bytes);
    };
    const { observe } = this;
    const leaderNode = this.leaderLink;
    const options = {
      client: this.engine.client,
      full,
      onWritten,
      observe,
      leaderNode,
      now: this.clock.now,
      feedHistory: serverHistory,
      onDamage: this.rowCopies.damaged.note,
      confirm: this.rowCopies.confirm,
    };
    return retryStore(this.end.signal, () => EtcdStore.open(options));
  }

  /** Learns the cluster's id and members, and returns whether it has. Announcing this node can wait: etcd may be full. */
  private async join(): Promise<boolean> {
    this.clusterId ||= (await this.engine.status()).member?.clusterId ?? '';
    await this.meet();
    return (await this.listMembers()) !== undefined && this.clusterId !== '';
  }

  /** Updates `ready` and the addresses of the other nodes. */
  private async checkMember(): Promise<void> {
    // A node that is no longer ready should not let its callers wait for the store to find out too.
    const slow = setTimeout(() => this.store?.askIfSilent(0), slowStatus);
    const { member } = await this.engine.status(sameMoment);
    clearTimeout(slow);
    const isUnchanged = member && this.member && positionOf(member) === positionOf(this.member);
    this.member = member;
    this.store?.askIfSilent();
    this.reaching = !this.statusJob.closed && this.reaches(member) && !isCorrupt(member);
    this.leads = this.reaching && member?.leads === true;
    this.noteLeader(member);
    this.runsJobs = this.reaching && member?.learner === false && this.isJobRunner(member);
    if (isUnchanged && this.isWell) this.rest?.noteCalm();
    else this.rest?.interrupt();
    const isReview = performance.now() >= this.nextReview;
    if (isReview) this.nextReview = performance.now() + reviewInterval - watchInterval / 2;
    this.writerLinks.follow(await this.findLeader(member));
    const waited = !this.acquainted;
    if (this.reaching && (waited || isReview)) await this.meet();
    if (isReview) await this.listing.get().catch(() => undefined);
    if (this.reaching) this.reporter.clearFault();
    // People who make room on a full disk want to see it.
    if (isReview || this.reporter.hasFault) await this.reporter.measureDisk();
    // Also runs once all other nodes have announced themselves, so that a new cluster is complete at once.
    const due = isReview || (waited && this.acquainted);
    if (this.leads && due) await this.schema.raise();
  }

  private isJobRunner({ leads, leaderId }: MemberStatus): boolean {
    const { nodeId } = this.settings;
    return runsJobs({
      nodeId,
      isFit: this.leadership.isFit && !this.rowCopies.damaged.hasAny,
      leaderId: leads ? nodeId : (this.members.find(({ id }) => id === leaderId)?.name ?? ''),
      isLeaderNew: performance.now() - this.leaderSince < newLeaderTime,
      peers: [...this.peers.statuses.values()],
      voters: this.members.filter(({ learner }) => !learner).length,
    });
  }

  private get isWell(): boolean {
    return this.ready && this.readiness === 'ready' && this.acquainted && this.peers.isWhole;
  }

  /**
   * A member with a hanging disk still names a leader but answers no calls, so its status alone is not
   * enough.
   */
  private reaches(member: MemberStatus | undefined): boolean {
    return member?.hasLeader === true && this.store?.answering !== false;
  }

  /** Returns the id of the leader's node; undefined if this node leads or the leader is unknown. */
  private async findLeader(member: MemberStatus | undefined): Promise<string | undefined> {
    const id = member?.leaderId;
    if (id === undefined || member?.leads || !this.reaching) return undefined;
    // A member has no name until it has started.
    const nameIn = (members = this.members) => members.find((one) => one.id === id)?.name ?? '';
    return nameIn() || nameIn(await this.listMembers()) || undefined;
  }

  /** Undefined if the connection would be plain text over the network. */
  private forwardingAddress(nodeId: string): LeaderAddress | undefined {
    const { commitSecret } = this.directory;
    const node = this.peers.addresses.get(nodeId);
    if (!node || commitSecret === undefined) return undefined;
    return this.nodeClient.isPrivate(node) ? { ...node, commitSecret } : undefined;
  }

  private noteLeader(member: MemberStatus | undefined): void {
    if (member?.leaderId === undefined) return;
    const leader = `${member.leaderId} ${member.term}`;
    if (this.leader === leader) return;
    if (this.leader !== undefined) this.leaderChanges += 1;
    this.leaderSince = performance.now();
    this.leader = leader;
  }

  /**
   * Whether this node has announced its addresses and knows those of all peers. A login can then return all
   * addresses.
   */
  private get acquainted(): boolean {
    return this.announced && Object.keys(this.engine.knownPeers).every((id) => this.directory.get(id));
  }

  private async meet(): Promise<void> {
    try {
      if (!this.announced) await this.directory.secrets.read();
      // Afterwards, `ClusterTrust` keeps the records current.
      if (!this.acquainted) await this.directory.refresh();
      const { nodeId } = this.settings;
      if (this.announced && this.directory.hasOwnToken(nodeId) && this.directory.hasOwnHold(nodeId)) return;
      const { own } = this;
      await this.directory.announce(nodeId, own);
      this.announced = own === this.own;
      await this.directory.refresh();
    } catch (error) {
      this.logger.debug({ err: error }, 'the addresses of the nodes cannot be read or written now');
    }
  }

  /** Undefined if this node's member does not answer. */
  private async listMembers(): Promise<readonly ClusterMember[] | undefined> {
    const members = await this.engine.membership.list().catch(() => undefined);
    if (members) this.members = members;
    return members;
  }

  get electorate(): Electorate {
    const voters = async () => {
      await this.listMembers();
      return this.otherNodes.voters;
    };
    return { nodeId: this.settings.nodeId, voters };
  }

  /** The other nodes that keep files. */
  private get otherNodes(): OtherNodes {
    const voters = this.members.filter(({ learner }) => !learner).map(({ name, address }) => name || address);
    return { addresses: this.peers.addresses, voters: new Set(voters), self: this.settings.nodeId };
  }

  share(share: LiveShare): void {
    if (!this.end.signal.aborted) this.live.share(share);
  }

  async searchRemoteIndexes(query: IndexQuery): Promise<IndexResponse | undefined> {
    return searchRemoteIndexes(this.nodeClient, [...this.peers.addresses.values()], query);
  }
}
