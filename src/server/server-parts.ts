import type { Logger } from 'pino';
import type { Contacts } from '../features/paging/operator-contacts/operator-contacts.js';
import type { Acme } from '../node/acme/acme.js';
import type { Backend } from '../node/backends/backend.js';
import type { Config } from '../config/config.js';
import { ownFolder } from '../config/own-folder.js';
import { JobMetrics } from '../operations/metrics/job-metrics.js';
import { StoreMetrics } from '../operations/metrics/store-metrics.js';
import { Certificates, type PortCertificates } from '../transport/network/certificates.js';
import type { RecentLog } from '../process/recent-log.js';
import { restoreAdvice } from '../operations/backup/restore-advice.js';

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

/** What the components of a server share. */
export type ServerParts = ServerOptions & {
  /** The data folder of this server alone. */
  readonly folder: string;
  readonly backend: Backend;
  readonly certificates: PortCertificates;
  readonly acme: Acme | undefined;
  readonly metrics: StoreMetrics;
  readonly jobMetrics: JobMetrics;
};

/** Claims the data folder. Throws ConfigError, FolderError, EngineError or StartError; then nothing is left open. */
export async function openParts(options: ServerOptions): Promise<ServerParts> {
  const { config, logger } = options;
  const folder = ownFolder(config);
  const jobMetrics = new JobMetrics();
  const metrics = new StoreMetrics();
  const certificates = await openCertificates(config, logger, jobMetrics);
  try {
    const acme = await openAcme(options, certificates, jobMetrics);
    const backend = await openBackend(options, metrics, certificates, jobMetrics);
    return { ...options, folder, backend, certificates, acme, metrics, jobMetrics };
  } catch (error) {
    closeCertificates(certificates);
    throw error;
  }
}

export function closeCertificates({ grpc, raft }: PortCertificates): void {
  grpc?.close();
  raft?.close();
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
  return ClusterBackend.open({
    config,
    settings: cluster,
    path,
    logger,
    observe,
    certificates,
    jobObserver: jobMetrics,
  });
}
