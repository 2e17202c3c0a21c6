import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import type { CallbackReceiver } from '../adapters/phones/callback-receiver.js';
import { ChatError } from '../chat/errors/chat-error.js';
import type { Packer } from '../chat/packs/packer.js';
import { requireInvitationsIfNew } from '../chat/service/service-settings.js';
import { retry } from '../platform/retry/retry.js';
import { Job } from '../platform/jobs/job.js';
import { errorMessage } from '../platform/text/error-message.js';
import type { Chat } from '../features/create-chat.js';
import type { Contacts } from '../features/paging/operator-contacts/operator-contacts.js';
import type { BlobStore } from '../storage/blobs/blob-store.js';
import { BlockScheduler } from '../storage/blobs/block-scheduler.js';
import { StoreError } from '../storage/kv/store-error.js';
import type { Store } from '../storage/kv/store.js';
import type { Acme } from '../node/acme/acme.js';
import type { Backend } from '../node/backends/backend.js';
import { takeBackupNote } from '../operations/backup/backup-note.js';
import { DataStart } from '../operations/backup/data-start.js';
import type { RestoreGate } from '../operations/backup/restore-gate.js';
import { ChatWiring } from './chat-wiring.js';
import { ClockMonitor } from '../node/clock/clock-monitor.js';
import type { Config } from '../config/config.js';
import { configuredSecrets } from '../config/configured-secrets.js';
import type { ConfiguredSecrets } from '../config/configured-secrets.js';
import type { DelegationMonitor } from '../node/delegation/delegation-monitor.js';
import { Heartbeat } from '../operations/direct-alerts/heartbeat.js';
import type { ClusterZone } from '../node/dns/cluster-zone.js';
import { ZoneAnnouncer } from '../node/dns/zone-announcer.js';
import { GrpcServer } from '../transport/grpc/grpc-server.js';
import { PeerListener, isUnspecified } from '../transport/grpc/peer-listener.js';
import { HealthSampler } from '../operations/health/health-sampler.js';
import { WebFiles } from '../transport/http/web-files.js';
import { WebServer } from '../transport/http/web-server.js';
import { longestRoundTrip } from '../node/leadership/topology.js';
import { Admission } from '../rpc/limits/admission.js';
import { ClientAddresses } from '../rpc/limits/client-address.js';
import { RequestLimits } from '../rpc/limits/request-limits.js';
import { addAcmeMetrics } from '../operations/metrics/acme-metrics.js';
import { addDnsMetrics } from '../operations/metrics/dns-metrics.js';
import { addBackupMetrics } from '../operations/metrics/backup-metrics.js';
import { addBotMetrics } from '../operations/metrics/bot-metrics.js';
import { addCertificateMetrics } from '../operations/metrics/certificate-metrics.js';
import { addConditionMetrics } from '../operations/metrics/condition-metrics.js';
import { JobMetrics } from '../operations/metrics/job-metrics.js';
import { addLeadershipMetrics } from '../operations/metrics/leadership-metrics.js';
import { addLimitMetrics, addNodeMetrics } from '../operations/metrics/node-metrics.js';
import { addPackMetrics } from '../operations/metrics/pack-metrics.js';
import { LoopDelay } from '../operations/metrics/loop-delay.js';
import { addProcessMetrics } from '../operations/metrics/process-metrics.js';
import { addSignInMetrics } from '../operations/metrics/sign-in-metrics.js';
import { StoreMetrics } from '../operations/metrics/store-metrics.js';
import { isLoopback, requireSafeAddresses, resolveHostToListen } from '../transport/network/bind-address.js';
import { Certificates } from '../transport/network/certificates.js';
import type { PortCertificates } from '../transport/network/certificates.js';
import { advertisedName } from '../transport/network/tls-files.js';
import { OperatorSocket } from '../operations/operator/operator-socket.js';
import type { OwnAddresses } from '../node/peers/node-directory.js';
import { isLogLevel } from '../process/logger.js';
import type { RecentLog } from '../process/recent-log.js';
import { StartError } from '../process/start-error.js';
import { CutOffMonitor } from '../node/public-url/cut-off-monitor.js';
import { joinRoutes } from '../node/routes/join-routes.js';
import { nodeRoutes, operatorRoutes, routes } from './routes.js';
import type { Addresses, ServerContext } from '../rpc/request-context.js';
import { admitConnections } from '../transport/network/admit-connections.js';
import { RequestLog } from '../rpc/request-log.js';
import { requireValidUtf8 } from '../rpc/strict-utf8.js';
import { ScheduledBackups } from '../operations/scheduled-backups/scheduled-backups.js';
import type { Cluster } from '../node/status/cluster.js';
import { restoreAdvice } from '../operations/backup/restore-advice.js';
import type { Diagnostics } from '../operations/routes/support-routes.js';

/** Milliseconds that running calls have to finish. */
const grace = 3_000;
/** Milliseconds between attempts to start while the store does not answer. */
const startPause = 500;
/** Milliseconds between checks whether the server is ready. */
const readyInterval = 250;
/**
 * Milliseconds after which a node that is not ready checks its streams; longer than an election. Without a majority it
 * learns neither of messages nor of ended sessions, so its subscribers should go elsewhere.
 */
const recheckDelay = 5_000;
/** Milliseconds after which an unfit node ends its streams again. It refuses none, because a client may know no other node. */
const dismissInterval = 30_000;

export type ServerOptions = {
  readonly config: Config;
  readonly logger: Logger;
  /** The last lines that `logger` has written. */
  readonly recentLog?: RecentLog;
  /** The PATH in which a cluster's node searches for etcd. */
  readonly path: string | undefined;
  /** A shell command that backs up the data, to be run on this machine. */
  readonly backupCommand?: string;
  /** Keeps the operators' contacts for direct alerts. */
  readonly saveContacts?: (contacts: Contacts) => Promise<void>;
};

/** The composition root: creates all parts, and starts and stops them in order. */
export class HoldfastServer implements ServerContext {
  private readonly grpc: GrpcServer;
  private readonly web: WebServer;
  private readonly peers: PeerListener;
  private readonly clockMonitor: ClockMonitor;
  private readonly healthSampler: HealthSampler;
  private readonly loopDelay: LoopDelay;
  private readonly cutOffMonitor: CutOffMonitor;
  private readonly announcer: ZoneAnnouncer;
  zone: ClusterZone | undefined;
  private delegation: DelegationMonitor | undefined;
  private readonly heartbeat: Heartbeat | undefined;
  private readonly log: RequestLog;
  private readonly clients: ClientAddresses;
  private operators: OperatorSocket | undefined;
  readonly limits: RequestLimits;
  readonly jobObserver: JobMetrics;
  readonly admission: Admission | undefined;
  readonly scheduledBackups: ScheduledBackups;
  private readonly dataStart: DataStart;
  private gate: RestoreGate | undefined;
  private serving: Chat | undefined;
  /** Kept between attempts to start, which can take long after a crash. */
  private created: Chat | undefined;
  private contents: BlobStore | undefined;
  private readonly wiring: ChatWiring;
  /** Of the blocks of files. */
  private readonly turns = new BlockScheduler();
  /** The addresses of this server. */
  listening: OwnAddresses = { server: '', web: '' };
  private readonly showing: Job;
  private rechecking: NodeJS.Timeout | undefined;
  /** By `performance.now`. */
  private lastDismissal = -Infinity;
  private starting: Promise<void> | undefined;
  /** The server is about to stop, and still serves. */
  private leaving = false;
  private stopping = false;
  private closing: Promise<void> | undefined;

  private constructor(
    private readonly options: ServerOptions,
    private readonly backend: Backend,
    private readonly metrics: StoreMetrics,
    files: WebFiles,
    private readonly certificates: PortCertificates,
    jobMetrics: JobMetrics,
    readonly acme: Acme | undefined,
  ) {
    const { config, logger } = options;
    const log = new RequestLog(logger, () => backend.cluster.upgradeHold !== undefined);
    this.log = log;
    this.jobObserver = jobMetrics;
    this.dataStart = new DataStart(config, logger);
    this.limits = new RequestLimits(config.limits, backend.cluster.clock.now);
    const { rest } = jobMetrics;
    const run = () => this.showReady();
    this.showing = new Job({ name: 'readiness', observer: undefined, interval: readyInterval, rest, run });
    this.loopDelay = new LoopDelay(rest);
    addProcessMetrics(log.registry, this.loopDelay.follow());
    addNodeMetrics(log.registry, backend.cluster);
    addConditionMetrics(log.registry, backend.cluster.conditions);
    addLeadershipMetrics(log.registry, backend.cluster.leadership);
    addPackMetrics(log.registry, backend.cluster);
    this.admission = createAdmission(options, backend.cluster);
    addLimitMetrics(log.registry, this.limits, this.admission);
    addAcmeMetrics(log.registry, acme);
    addDnsMetrics(log.registry, () => this.zone?.nameServer.status());
    const allCertificates = { ...certificates, acme, now: backend.cluster.clock.now };
    addCertificateMetrics(log.registry, allCertificates);
    this.healthSampler = new HealthSampler({
      ...{ config, logger, folder: this.folder, cluster: backend.cluster },
      ...{ registry: log.registry, certificates: allCertificates, jobs: jobMetrics },
      loopDelay: this.loopDelay.follow(),
    });
    this.scheduledBackups = new ScheduledBackups({ config, node: backend, logger, observer: jobMetrics });
    addBackupMetrics(log.registry, this.scheduledBackups, config.backup);
    metrics.addTo(log.registry);
    jobMetrics.addTo(log.registry);
    this.wiring = new ChatWiring({
      ...{ ...options, backend, metrics, jobMetrics, folder: this.folder, turns: this.turns },
      addresses: () => this.addresses,
      gate: () => this.gate,
    });
    addBotMetrics(log.registry, () => this.created?.eventLosses);
    addSignInMetrics(log.registry, this.wiring.providers);
    const addresses = new ClientAddresses(config.trustedProxies);
    this.clients = addresses;
    const managed = config.cluster?.managed ?? false;
    // With `peers`, the gRPC port doubles as the port between nodes.
    const grpcRoutes = managed ? routes : [...routes, ...nodeRoutes];
    const forClients = acme?.certificates ?? certificates.grpc;
    this.grpc = new GrpcServer(grpcRoutes, this, log, addresses, forClients);
    this.web = new WebServer(routes, files, this, log, logger, addresses, forClients);
    const { grpc, raft = grpc } = certificates;
    this.peers = new PeerListener(
      () =>
        new GrpcServer(
          managed ? [...nodeRoutes, ...joinRoutes] : nodeRoutes,
          this,
          log,
          addresses,
          raft,
          managed,
        ),
      logger,
      jobMetrics,
    );
    this.cutOffMonitor = new CutOffMonitor({
      ...{ config, folder: this.folder, web: this.web, logger, observer: jobMetrics },
      addresses: () => backend.addresses,
    });
    this.announcer = new ZoneAnnouncer({
      ...{ config, certificates: certificates.grpc, observer: jobMetrics },
      isTrusted: (name) => acme?.isTrusted(name) ?? false,
      announce: (own) => backend.announce(own),
    });
    this.clockMonitor = new ClockMonitor(backend.cluster.clock, this.folder, logger, jobMetrics);
    this.heartbeat = createHeartbeat(config, backend, metrics, jobMetrics);
  }

  /**
   * Opens the data folder and the ports. From here on every call gets an answer, which is UNAVAILABLE until `start` is
   * done. Throws ConfigError, FolderError, EngineError or StartError; then everything that was started has been
   * stopped.
   */
  static async open(options: ServerOptions): Promise<HoldfastServer> {
    const { config, logger } = options;
    requireValidUtf8();
    const address = await resolveHost(config);
    await requireSafeAddresses(config, address);
    const files = await WebFiles.load();
    const jobMetrics = new JobMetrics();
    const certificates = await openCertificates(config, logger, jobMetrics);
    const server = await HoldfastServer.create(options, files, certificates, jobMetrics).catch(
      (error: unknown) => {
        certificates.grpc?.close();
        certificates.raft?.close();
        throw error;
      },
    );
    try {
      await server.listen(address);
    } catch (error) {
      await server.close();
      throw error;
    }
    return server;
  }

  private static async create(
    options: ServerOptions,
    files: WebFiles,
    certificates: PortCertificates,
    jobMetrics: JobMetrics,
  ): Promise<HoldfastServer> {
    const metrics = new StoreMetrics();
    const acme = await openAcme(options, certificates, jobMetrics);
    const backend = await openBackend(options, metrics, certificates, jobMetrics);
    return new HoldfastServer(options, backend, metrics, files, certificates, jobMetrics, acme);
  }

  get chat(): Chat {
    if (this.stopping) throw new ChatError('SHUTTING_DOWN');
    if (!this.serving) throw new ChatError('STORE_UNAVAILABLE');
    return this.serving;
  }

  setLogLevel(level: string): boolean {
    const { logger } = this.options;
    if (!isLogLevel(level)) return false;
    logger.level = level;
    return true;
  }

  async diagnostics(): Promise<Diagnostics> {
    return {
      logLines: [...(this.options.recentLog?.lines ?? [])],
      metrics: await this.log.registry.metrics(),
    };
  }

  get backupCommand(): string | undefined {
    return this.options.backupCommand;
  }

  get configuredSecrets(): ConfiguredSecrets {
    return configuredSecrets(this.options.config);
  }

  get pagingReceiver(): CallbackReceiver | undefined {
    return this.wiring.paging?.receiver;
  }

  get correctedDate(): string | undefined {
    return this.cluster.clock.correctedDate;
  }

  get cluster(): Cluster {
    return this.backend.cluster;
  }

  get addresses(): Addresses {
    return this.cutOffMonitor.addresses;
  }

  get requestTimeout(): number | undefined {
    return this.backend.requestTimeout;
  }

  /** Resolves with the error that has ended the store for good. */
  get failure(): Promise<Error> {
    return this.backend.failure;
  }

  /** Resolves once calls are served. In a cluster, this needs a majority of the nodes. */
  async start(): Promise<void> {
    this.starting ??= this.serve();
    await this.starting;
  }

  /** The first part of `start`. Called instead of it, the server serves nobody and runs no job of the chat. */
  async startStore(): Promise<Store> {
    this.healthSampler.start();
    const store = this.metrics.watch(await this.backend.start(async (early) => this.dataStart.claim(early)));
    await this.clockMonitor.start();
    await this.dataStart.fill(store);
    return store;
  }

  /** Reads the certificate files again. Never throws; the result is logged. */
  async reloadCertificates(): Promise<void> {
    await this.certificates.grpc?.reload();
    await this.certificates.raft?.reload();
  }

  /** Refuses new calls, waits for running ones, and closes streams so that clients reconnect. Idempotent. */
  async close(): Promise<void> {
    this.closing ??= this.stop();
    await this.closing;
  }

  private async listen(address: string): Promise<void> {
    const { config } = this.options;
    const port = await listening('port', config.port, () => this.grpc.listen(address, config.port));
    const webPort = await listening('web_port', config.webPort, () =>
      this.web.listen(address, config.webPort),
    );
    const told = this.acme?.ownHost ?? (isUnspecified(address) ? this.ownName : config.host);
    const host = told.includes(':') ? `[${told}]` : told;
    this.listening = {
      server: `${host}:${port}`,
      web: `${(config.tls ?? config.acme) ? 'https' : 'http'}://${host}:${webPort}`,
    };
    const peerPort = await this.listenToPeers(address, port);
    const raftTls = this.certificates.raft !== undefined;
    const own = {
      ...this.listening,
      ...(peerPort !== undefined && { peer: { port: peerPort, raftTls } }),
    };
    await this.announcer.start(address, this.backend.raftHost ?? address);
    if (this.acme) this.acme.announce(own, (trusted) => this.announcer.announce(trusted));
    else this.announcer.announce(own);
    await this.serveZone();
    await this.acme?.listen(address, admitConnections(this.limits, this.clients, this.log));
    await this.cutOffMonitor.start(address);
    await this.listenToOperators();
  }

  /** Runs before the store starts, so that the nodes' own names resolve without a majority. */
  private async serveZone(): Promise<void> {
    const { config, logger } = this.options;
    const { dns: settings, url } = config;
    const { forZone: cluster } = this.backend;
    if (!settings || url === undefined || !cluster) return;
    const { ClusterZone } = await import('../node/dns/cluster-zone.js');
    this.zone = new ClusterZone({
      ...{ settings, url, cluster, logger, folder: this.folder, observer: this.jobObserver },
      readiness: () => this.cluster.readiness ?? 'waiting',
      challenges: async () => this.acme?.challenges() ?? [],
    });
    await this.zone.start();
    const { watchZone } = await import('../node/delegation/watch-zone.js');
    this.delegation = watchZone(this.zone, this.cluster.conditions, {
      nodeId: cluster.own().id,
      settings,
      observer: this.jobObserver,
    });
  }

  /** Returns the port for other nodes; undefined if the gRPC port, at `address` and `port`, serves them. */
  private async listenToPeers(address: string, port: number): Promise<number | undefined> {
    const { raftHost } = this.backend;
    const { peerPort, serverAddresses } = this.options.config;
    if (raftHost === undefined) return undefined;
    if (peerPort !== undefined && peerPort !== port)
      return listening('peer_port', peerPort, async () => this.peers.open(raftHost, peerPort));
    // Clients can reach a server on a loopback address only through a proxy, which may start later.
    const isProxyPort =
      peerPort === undefined &&
      isLoopback(address) &&
      serverAddresses.some((one) => one.endsWith(`:${port}`));
    return this.peers.supplement({ host: address, port, raftHost, isProxyPort });
  }

  /** The server goes on without the socket if the file system does not support it. */
  private async listenToOperators(): Promise<void> {
    const { logger } = this.options;
    try {
      this.operators = await OperatorSocket.listen(this.folder, operatorRoutes, this, this.log);
    } catch (error) {
      logger.warn(
        { err: error },
        'holdfast admin cannot be used on this machine because the data folder does not support sockets',
      );
    }
  }

  /** The data folder of this server alone. */
  private get folder(): string {
    const { serverData, cluster } = this.options.config;
    return cluster ? join(serverData, cluster.nodeId) : serverData;
  }

  /** The name for clients. With TLS, it has to be in the certificate. */
  private get ownName(): string {
    const { grpc: certificates } = this.certificates;
    return certificates
      ? advertisedName(certificates.current, hostname(), this.options.config.url)
      : hostname();
  }

  private async serve(): Promise<void> {
    const opened = await this.startStore();
    this.acme?.start(opened, this.cluster.clock.now);
    await this.scheduledBackups.prepare(opened);
    this.gate = await this.awaitData(opened);
    const store = this.gate ?? opened;
    const contents = this.contents ?? (await this.backend.openBlobs(this.turns));
    this.contents = contents;
    const chat = await this.wiring.open(store, contents);
    this.created = chat;
    this.backend.onPeerBack = () => chat.repairCopies();
    await this.backend.verified;
    await this.startChat(chat, store);
    await this.noteBackup(chat);
    this.serving = chat;
    this.scheduledBackups.start(store, contents);
    this.heartbeat?.start(store);
    this.backend.executeForwarded = chat.executeForwarded;
    this.showReady();
    this.showing.start();
  }

  private async awaitData(store: Store): Promise<RestoreGate | undefined> {
    let packer: Packer | undefined;
    try {
      return await this.dataStart.awaitData(store, async () => {
        this.contents = await this.backend.openBlobs(this.turns);
        packer = this.wiring.importPacker(store, this.contents);
        packer.start();
      });
    } finally {
      await packer?.close();
    }
  }

  /** Repeats the start if the majority is lost meanwhile. */
  private async startChat(chat: Chat, store: Store): Promise<void> {
    await retry(
      async () => {
        if (this.options.config.cluster?.managed) await requireInvitationsIfNew(store);
        await chat.setup.initializeIfNew();
        await chat.start();
      },
      async (error) => {
        if (!isPassing(error) || this.stopping) throw error;
        this.options.logger.warn({ err: error }, 'the database is not responding yet');
        await sleep(startPause);
      },
    );
  }

  /** Records a backup that was made while this server was stopped. */
  private async noteBackup({ backups }: Chat): Promise<void> {
    const { config, logger } = this.options;
    if (config.cluster) return;
    try {
      await takeBackupNote(config.serverData, async ({ time, by }) =>
        backups.note({ kind: 'operator', name: by }, time),
      );
    } catch (error) {
      logger.warn({ err: error }, 'could not record the last backup, so admins will not see it');
    }
  }

  private showReady(): void {
    const ready = this.backend.ready && !this.stopping && this.gate?.state !== 'partial';
    this.cluster.readiness = this.leaving ? 'leaving' : ready ? 'ready' : 'waiting';
    if (this.backend.sendsClientsAway && performance.now() - this.lastDismissal >= dismissInterval) {
      this.lastDismissal = performance.now();
      this.serving?.delivery.dismiss();
    }
    if (this.web.ready === ready) return;
    this.web.ready = ready;
    this.grpc.serving = ready;
    clearTimeout(this.rechecking);
    if (!ready) this.rechecking = setTimeout(() => this.serving?.delivery.recheck(), recheckDelay).unref();
  }

  private async stop(): Promise<void> {
    this.leaving = true;
    this.cluster.readiness = 'leaving';
    if (this.zone && this.web.ready) await this.zone.drain();
    this.stopping = true;
    this.cluster.leadership?.withdraw();
    this.certificates.grpc?.close();
    this.certificates.raft?.close();
    this.clockMonitor.close();
    void this.heartbeat?.close();
    void this.delegation?.close();
    this.healthSampler.close();
    this.loopDelay.close();
    void this.showing.close();
    this.showReady();
    // Closing `created` ends the streams that the ports wait for. It may itself wait for a bucket that hangs.
    const chat = this.created?.close();
    const ports = [
      this.announcer,
      this.zone,
      this.cutOffMonitor,
      this.grpc,
      this.peers,
      this.web,
      this.operators,
    ].map(async (port) => port?.close(grace));
    const acme = this.acme?.close();
    const backups = this.scheduledBackups.close();
    await Promise.all([chat, backups, Promise.all(ports).finally(() => this.contents?.close?.())]);
    this.wiring.close();
    await this.backend.close();
    // A renewal may wait for the store until that is closed.
    await acme;
    await this.starting?.catch(() => undefined);
    this.contents?.close?.();
  }
}

/** Throws ConfigError. */
async function openCertificates(
  { tls, raftTls, cluster }: Config,
  logger: Logger,
  jobMetrics: JobMetrics,
): Promise<PortCertificates> {
  const grpc = tls && (await Certificates.open(tls, logger, 'tls', jobMetrics));
  try {
    return {
      grpc,
      raft: cluster && raftTls && (await Certificates.open(raftTls, logger, 'raft_tls', jobMetrics)),
    };
  } catch (error) {
    grpc?.close();
    throw error;
  }
}

/** Throws ConfigError. */
async function openAcme(
  { config, logger }: ServerOptions,
  { grpc: own }: PortCertificates,
  observer: JobMetrics,
): Promise<Acme | undefined> {
  if (!config.acme) return undefined;
  const { Acme } = await import('../node/acme/acme.js');
  return Acme.open({ config, settings: config.acme, own, logger, observer });
}

/** Loads only the store that is used: both take long to load. */
async function openBackend(
  { config, logger, path }: ServerOptions,
  { observe }: StoreMetrics,
  certificates: PortCertificates,
  jobMetrics: JobMetrics,
): Promise<Backend> {
  const { cluster } = config;
  if (!cluster) {
    const { StandaloneBackend } = await import('../node/backends/standalone-backend.js');
    return StandaloneBackend.open({
      config,
      logger,
      observe,
      backUp: async (store) => {
        // Loaded only here, because most starts upgrade nothing.
        const { backUpBeforeUpgrade } = await import('../operations/backup/upgrade-backup.js');
        return backUpBeforeUpgrade(store, config, logger);
      },
      restoreAdvice: (damage) => restoreAdvice(config, damage),
    });
  }
  const { ClusterBackend } = await import('../node/backends/cluster-backend.js');
  return ClusterBackend.open(config, cluster, path, logger, observe, certificates, jobMetrics);
}

function createAdmission({ config, logger }: ServerOptions, cluster: Cluster): Admission | undefined {
  const target = config.limits.overloadDelay;
  if (target === undefined) return undefined;
  return new Admission({
    target,
    elapsed: () => performance.now(),
    roundTrip: () => longestRoundTrip(cluster.cachedNode?.roundTrips ?? []),
    onChange: (overloaded) => {
      if (overloaded) logger.warn('the server is overloaded and is rejecting some requests');
      else logger.info('the server is no longer overloaded');
    },
  });
}

function createHeartbeat(
  { heartbeatUrl: url, cluster }: Config,
  backend: Backend,
  metrics: StoreMetrics,
  observer: JobMetrics,
): Heartbeat | undefined {
  if (url === undefined) return undefined;
  const heartbeat = new Heartbeat({
    ...{ url, nodeId: cluster?.nodeId, cluster: backend.cluster, observer },
    isMyTurn: () => backend.runsJobs,
    areWritesFailing: () => metrics.areWritesFailing,
    elapsed: () => performance.now(),
  });
  backend.cluster.conditions.watch(() => heartbeat.conditions);
  return heartbeat;
}

function isPassing(error: unknown): boolean {
  return error instanceof StoreError && (error.retryable || error.code === 'UNKNOWN_OUTCOME');
}

async function resolveHost(config: Config): Promise<string> {
  try {
    return await resolveHostToListen(config);
  } catch (cause) {
    throw new StartError(`host ${config.host} cannot be resolved`, { cause });
  }
}

async function listening(key: string, port: number, listen: () => Promise<number>): Promise<number> {
  try {
    return await listen();
  } catch (cause) {
    const text = errorMessage(cause);
    if (text.includes('EADDRNOTAVAIL')) {
      throw new StartError('host is not an address of this machine. Choose another address.', { cause });
    }
    const reason = text.includes('EADDRINUSE')
      ? 'is in use by another program. Stop that program, or choose another port.'
      : `cannot be used: ${text}`;
    throw new StartError(`${key} ${port} ${reason}`, { cause });
  }
}
