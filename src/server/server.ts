import type { CallbackReceiver } from '../adapters/phones/callback-receiver.js';
import { ChatError } from '../chat/errors/chat-error.js';
import type { Chat } from '../features/create-chat.js';
import type { Store } from '../storage/kv/store.js';
import type { Acme } from '../node/acme/acme.js';
import type { Config } from '../config/config.js';
import { configuredSecrets, type ConfiguredSecrets } from '../config/configured-secrets.js';
import type { ClusterZone } from '../node/dns/cluster-zone.js';
import { WebFiles } from '../transport/http/web-files.js';
import { longestRoundTrip } from '../node/leadership/topology.js';
import { Admission } from '../rpc/limits/admission.js';
import { RequestLimits } from '../rpc/limits/request-limits.js';
import { requireSafeAddresses, resolveHostToListen } from '../transport/network/bind-address.js';
import type { OwnAddresses } from '../node/peers/node-directory.js';
import { isLogLevel } from '../process/logger.js';
import { StartError } from '../process/start-error.js';
import type { Addresses } from '../rpc/request-context.js';
import { RequestLog } from '../rpc/request-log.js';
import { requireValidUtf8 } from '../rpc/strict-utf8.js';
import type { Cluster } from '../node/status/cluster.js';
import type { Diagnostics } from '../operations/routes/support-routes.js';
import type { ScheduledBackups } from '../operations/scheduled-backups/scheduled-backups.js';
import type { JobObserver } from '../platform/jobs/job.js';
import type { WebContext } from '../transport/http/web-server.js';
import { Components, together } from './components.js';
import { Monitoring } from './monitoring.js';
import { Ports } from './ports.js';
import { Readiness } from './readiness.js';
import { isLocalRequest, type RequestSource } from '../rpc/local-access.js';
import type { RouteServer } from './routes.js';
import { RunningChat } from './running-chat.js';
import { ServedStore } from './served-store.js';
import { closeCertificates, openParts, type ServerOptions, type ServerParts } from './server-parts.js';

/** The composition root: the list of components, and what routes see of them. */
export class HoldfastServer implements RouteServer, WebContext {
  readonly cluster: Cluster;
  readonly acme: Acme | undefined;
  readonly limits: RequestLimits;
  readonly admission: Admission | undefined;
  readonly jobObserver: JobObserver;
  readonly scheduledBackups: ScheduledBackups;
  readonly backupCommand: string | undefined;
  readonly configuredSecrets: ConfiguredSecrets;
  readonly pagingReceiver: CallbackReceiver;
  readonly requestTimeout: number | undefined;
  readonly metricsToken: string | undefined;
  private readonly log: RequestLog;
  private readonly data: ServedStore;
  private readonly running: RunningChat;
  private readonly ports: Ports;
  private readonly readiness: Readiness;
  private readonly components: Components;

  private constructor(
    private readonly parts: ServerParts,
    webFiles: WebFiles,
    address: string,
  ) {
    const { config, logger, backend, acme } = parts;
    const { cluster } = backend;
    const log = new RequestLog(logger, () => cluster.upgradeHold !== undefined);
    const data = new ServedStore(parts);
    const running = new RunningChat({ ...parts, data, addresses: () => this.addresses });
    this.log = log;
    this.data = data;
    this.running = running;
    this.cluster = cluster;
    this.acme = acme;
    this.limits = new RequestLimits(config.limits, cluster.clock.now);
    this.admission = createAdmission(parts, cluster);
    this.jobObserver = parts.jobMetrics;
    this.scheduledBackups = running.backups;
    this.backupCommand = parts.backupCommand;
    this.configuredSecrets = configuredSecrets(config);
    this.pagingReceiver = running.wiring.paging.receiver;
    this.requestTimeout = backend.requestTimeout;
    this.metricsToken = config.metricsToken;
    const ports = new Ports({ ...parts, server: this, log, files: webFiles, address });
    this.ports = ports;
    this.readiness = new Readiness(parts, ports, running);
    const files = { close: () => running.closeFiles() };
    // They start from top to bottom, and close from bottom to top.
    this.components = new Components([
      { close: () => closeCertificates(parts.certificates) },
      // A renewal can block until the store closes. So it is stopped before the store, and awaited only here.
      { close: async () => acme?.close() },
      data,
      { start: () => acme?.start(data.store, cluster.clock.now), close: () => void acme?.close() },
      { close: () => running.wiring.close() },
      // The ports wait for the chat's streams, and the chat may wait for files, which close after the ports.
      together(running, new Components([files, ports])),
      new Monitoring({ ...parts, log, limits: this.limits, admission: this.admission, ports, running }),
      this.readiness,
    ]);
  }

  /**
   * Opens the data folder and the ports. From here on every call gets an answer, which is UNAVAILABLE until `start` is
   * done. Throws ConfigError, FolderError, EngineError or StartError; then everything that was started has been
   * stopped. `webFiles` defaults to the built web app.
   */
  static async open(options: ServerOptions, webFiles?: WebFiles): Promise<HoldfastServer> {
    const { config } = options;
    requireValidUtf8();
    const address = await resolveHost(config);
    await requireSafeAddresses(config, address);
    const files = webFiles ?? (await WebFiles.load());
    const server = new HoldfastServer(await openParts(options), files, address);
    try {
      await server.components.open();
    } catch (error) {
      await server.close();
      throw error;
    }
    return server;
  }

  get chat(): Chat {
    if (this.readiness.isStopping) throw new ChatError('SHUTTING_DOWN');
    if (!this.running.serving) throw new ChatError('STORE_UNAVAILABLE');
    return this.running.serving.chat;
  }

  get addresses(): Addresses {
    return this.ports.addresses;
  }

  /** The addresses of this server. */
  get listening(): OwnAddresses {
    return this.ports.listening;
  }

  get isPrivate(): boolean {
    return this.ports.isPrivate;
  }

  isLocal(source: RequestSource): boolean {
    return this.isPrivate && isLocalRequest(source, this.parts.config.host);
  }

  get zone(): ClusterZone | undefined {
    return this.ports.zone;
  }

  get correctedDate(): string | undefined {
    return this.cluster.clock.correctedDate;
  }

  /** Resolves with the error that has ended the store for good. */
  get failure(): Promise<Error> {
    return this.parts.backend.failure;
  }

  setLogLevel(level: string): boolean {
    const { logger } = this.parts;
    if (!isLogLevel(level)) return false;
    logger.level = level;
    return true;
  }

  async diagnostics(): Promise<Diagnostics> {
    return {
      logLines: [...(this.parts.recentLog?.lines ?? [])],
      metrics: await this.log.registry.metrics(),
    };
  }

  /** Resolves once calls are served. In a cluster, this needs a majority of the nodes. */
  async start(): Promise<void> {
    await this.components.start();
  }

  /** The first part of `start`. Called instead of it, the server serves nobody and runs no job of the chat. */
  async startStore(): Promise<Store> {
    await this.data.start();
    return this.data.store;
  }

  /** Reads the certificate files again. Never throws; the result is logged. */
  async reloadCertificates(): Promise<void> {
    await this.parts.certificates.grpc?.reload();
    await this.parts.certificates.raft?.reload();
  }

  /** Refuses new calls, waits for running ones, and closes streams so that clients reconnect. Idempotent. */
  async close(): Promise<void> {
    await this.components.close();
  }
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

async function resolveHost(config: Config): Promise<string> {
  try {
    return await resolveHostToListen(config);
  } catch (cause) {
    throw new StartError(`host ${config.host} cannot be resolved`, { cause });
  }
}
