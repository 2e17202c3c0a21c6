import { closeSync, existsSync, openSync } from 'node:fs';
import { format } from 'node:util';
import type { Logger } from 'pino';
import { shownRegistration } from '../chat/service/service-settings.js';
import type { ServiceSettings } from '../model/types.js';
import { PkiFolder } from '../cluster/certs/pki-folder.js';
import {
  checkDataLayout,
  refuseInterruptedRecovery,
  type DataLayout,
} from '../cluster/etcd-supervisor/data-layout.js';
import { EngineError } from '../cluster/etcd-supervisor/engine-error.js';
import { FolderError } from '../platform/folder/folder-error.js';
import { ownerLinkText } from '../platform/text/owner-link-text.js';
import { programName } from '../platform/text/program-name.js';
import { serverWords } from '../platform/text/server-words.js';
import { backupCommand } from '../operations/backup/backup-command.js';
import { readConfig, type ClusterConfig, type Config } from '../config/config.js';
import { ownFolder } from '../config/own-folder.js';
import { DirectAlerts } from '../operations/direct-alerts/direct-alerts.js';
import { Unavailable, attempt } from '../operations/doctor/probes/attempt.js';
import { pageLink } from '../rpc/http/page-link.js';
import { forceExit, type StopSignal } from '../process/force-exit.js';
import { limitHeapGrowth } from '../process/heap-growth.js';
import { clearLastExit, writeLastExit } from '../process/last-exit.js';
import { createLogger } from '../process/logger.js';
import { RecentLog } from '../process/recent-log.js';
import { StartError } from '../process/start-error.js';
import { removeSnapshots } from '../operations/scheduled-backups/daily-snapshots.js';
import { HoldfastServer } from './server.js';

export { serveExitStatus } from '../process/exit-status.js';

/**
 * Maximum milliseconds for stopping, which is less than service managers wait. A cluster's node needs longer because it
 * transfers the leadership.
 */
const stopTime = 15_000;
const clusterStopTime = 45_000;
/** Milliseconds for logging the last error. */
const lastWords = 500;
/** The failures after which the server starts again by itself. */
const restartPurposes: Partial<Record<EngineError['code'], string>> = {
  DAMAGED: "repair this node's data",
  DIVERGED: "repair this node's data",
  MEMBERS_CHANGED: "join again, because the cluster's members have changed",
  REISSUED: "use this node's new certificates",
};

/** Milliseconds for which an exit waits for the disk. */
const diskTimeout = 5_000;

export type ServeOptions = {
  readonly configPath: string | undefined;
  readonly nodeId: string | undefined;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Print JSON instead of text once the server runs. */
  readonly json?: boolean;
  /** Print a link that makes its first user the owner, if the service has no owner. */
  readonly ownerLink?: boolean | undefined;
};

/** Runs a server until SIGTERM or SIGINT. `serveExitStatus` knows every expected error. */
export async function serve(options: ServeOptions): Promise<void> {
  goOnWithoutReaders();
  limitHeapGrowth();
  const config = readConfig(options.configPath, options.env, options.nodeId);
  const recentLog = new RecentLog();
  const logger = createLogger(options.env, recentLog);
  const alerts = new DirectAlerts({ config, logger, runtimeFolder: options.env.RUNTIME_DIRECTORY });
  let isDiskHanging = false;
  try {
    await alerts.load();
    await serveWith(config, options, logger, recentLog, alerts);
  } catch (error) {
    const written = await attempt(diskTimeout, async () => writeLastExit(ownFolder(config), error));
    isDiskHanging = written instanceof Unavailable;
    // No server would ever expire them.
    if (error instanceof EngineError && error.code === 'REMOVED')
      await removeSnapshots(config).catch((err: unknown) =>
        logger.error(
          { err },
          'this node was removed from the cluster, but could not delete its daily snapshots',
        ),
      );
    if (error instanceof EngineError && error.code === 'REMOVED' && config.cluster?.managed)
      await new PkiFolder(ownFolder(config))
        .removeAuthorities()
        .catch((err: unknown) =>
          logger.error(
            { err },
            "this node was removed from the cluster, but could not delete its copy of the CA's key",
          ),
        );
    if (alerts.wouldRepeat) await Promise.race([alerts.awaitRecord(error), stopSignal()]);
    throw error;
  } finally {
    await alerts.close();
    // A write that hangs keeps the process alive. The delay lets the caller print the error.
    if (isDiskHanging) setTimeout(() => forceExit(undefined), diskTimeout).unref();
  }
}

async function serveWith(
  config: Config,
  options: ServeOptions,
  logger: Logger,
  recentLog: RecentLog,
  alerts: DirectAlerts,
): Promise<void> {
  const { configPath, nodeId, env, json = false, ownerLink = false } = options;
  // lmdb writes errors here that it also throws. Standard error may only have log lines.
  console.error = (...words: unknown[]) => logger.info(format(...words));
  await refuseInterruptedRecovery(config);
  requireSetUp(config);
  const warning = await checkDataLayout(config);
  if (warning !== undefined) logger.warn(warning);
  const open = async () => {
    const opened = await HoldfastServer.open({
      config,
      logger,
      recentLog,
      path: env.PATH,
      backupCommand: backupCommand({ configPath, nodeId }),
      saveContacts: alerts.saveContacts,
    }).catch(async (error: unknown) => {
      if (isFolderBroken(error)) await alerts.reportExit(error);
      throw error;
    });
    alerts.follow(opened.cluster);
    alerts.start();
    return opened;
  };
  let server = await open();
  const hungUp = onHangUp(() => void server.reloadCertificates());
  const stop = Promise.race([stopSignal(), hungUp.gone]);
  const output = { json, ownerLink, words: serverWords(configPath, nodeId) };
  let signal: StopSignal | undefined;
  try {
    await clearLastExit(ownFolder(config));
    for (; ; server = await open()) {
      try {
        signal = await run(server, config, logger, output, stop);
        break;
      } catch (error) {
        const purpose = error instanceof EngineError ? restartPurposes[error.code] : undefined;
        if (purpose === undefined && (await hasEndedStore(server, error))) await alerts.reportExit(error);
        if (purpose === undefined) throw error;
        logger.warn({}, `restarting to ${purpose}`);
      } finally {
        await closeInTime(server, signal, config.cluster ? clusterStopTime : stopTime, logger);
      }
    }
  } finally {
    // The terminal and the shell may both send the signal.
    hungUp.ignore();
    logger.info('stopped');
  }
  // Node.js cannot exit cleanly once its terminal has gone.
  if (signal === 'SIGHUP') process.kill(process.pid, signal);
}

/** Other refusals, such as a port in use, usually meet an operator who is at the keyboard. */
function isFolderBroken(error: unknown): boolean {
  const cause = error instanceof StartError ? error.cause : error;
  return cause instanceof FolderError && (cause.code === 'DAMAGED' || cause.code === 'UNWRITABLE');
}

/** Whether the error is the failure of the server's store. A node that is removed or misconfigured has not failed. */
async function hasEndedStore(server: HoldfastServer, error: unknown): Promise<boolean> {
  if (error instanceof EngineError) return error.code === 'START_FAILED' || error.code === 'NO_PROGRAM';
  return (await Promise.race([server.failure, Promise.resolve()])) === error;
}

function requireSetUp({ cluster, raftTls, serverData }: Config): void {
  if (!cluster?.managed || !raftTls || existsSync(raftTls.cert)) return;
  throw new StartError(
    `${serverData} has no data for ${cluster.nodeId} that this user can read. Check "server_data", or run "holdfast join". ` +
      `If the node's data is lost, add --replace ${cluster.nodeId}.`,
  );
}

/** Runs until a signal stops the server, and returns the signal. Throws errors that keep the server from running. */
async function run(
  server: HoldfastServer,
  config: Config,
  logger: Logger,
  { json, ownerLink, words }: { readonly json: boolean; readonly ownerLink: boolean; readonly words: string },
  stop: Promise<StopSignal>,
): Promise<StopSignal> {
  const failed = server.failure.then((error) => {
    throw error;
  });
  const started = server.start().then(async () => {
    const link = ownerLink ? await offerOwnership(server, logger) : undefined;
    process.stdout.write(
      json ? await facts(server, config, link) : await banner(server, config, words, link),
    );
  });
  // After the race below, errors of the losers are ignored.
  for (const loser of [failed, started]) loser.catch(() => undefined);
  if (config.cluster && !json) process.stdout.write(waitingLine(config.cluster, config));
  const first = await Promise.race([started, failed, stop]);
  const signal = first ?? (await Promise.race([failed, stop]));
  logger.info({ signal }, 'stopping');
  return signal;
}

/** Returns a link that makes its first user the owner. Undefined if there is an owner, or if the store does not answer. */
async function offerOwnership(server: HoldfastServer, logger: Logger): Promise<string | undefined> {
  try {
    const code = await server.chat.invitations.offerOwnership();
    return code && pageLink(server, 'signup', code);
  } catch (error) {
    logger.warn({ err: error }, 'could not create the link for the first owner');
    return undefined;
  }
}

function ownerLines(link: string): string {
  return `${ownerLinkText(link)}\n`;
}

/** Names a command instead of a link, because the output may be kept in a log. Empty if the store does not answer. */
async function ownerHint(server: HoldfastServer, words: string): Promise<string> {
  if (await server.chat.invitations.hasOwner().catch(() => true)) return '';
  return `This workspace has no owner yet. To become its owner, run this command on this machine and open the link it prints:\n  ${programName()} admin invite --role owner${words}\n`;
}

/** Undefined if the store does not answer; the server goes on without this information. */
async function settingsOf(server: HoldfastServer): Promise<ServiceSettings | undefined> {
  try {
    return await server.chat.settings.current();
  } catch {
    return undefined;
  }
}

/** Says who can create an account, unless somebody has chosen to restrict that. */
async function registrationLine(server: HoldfastServer, words: string): Promise<string> {
  const { registration } = (await settingsOf(server)) ?? {};
  if (registration !== 'open' && registration !== 'local') return '';
  const byDefault = server.isPrivate
    ? 'Only people on this machine can create an account without an invitation.'
    : 'People need an invitation to create an account.';
  const rule =
    registration === 'open' ? 'Anyone who can reach these ports can create an account.' : byDefault;
  return `  ${rule} To change this, use ${programName()} admin registration${words}\n`;
}

function waitingLine({ nodeId, peers, managed }: ClusterConfig, { awaitRestore }: DataLayout): string {
  const needed = Math.floor(Object.keys(peers).length / 2) + 1;
  const condition = managed
    ? `a majority of its cluster is up${awaitRestore ? ' and has data' : ''}`
    : `${needed} of ${Object.keys(peers).join(', ')} are up${awaitRestore ? ' and have data' : ''}`;
  return `Holdfast ${nodeId} is starting. It will be ready once ${condition}.\n`;
}

async function banner(
  server: HoldfastServer,
  config: Config,
  words: string,
  ownerLink?: string,
): Promise<string> {
  const { listening, cluster } = server;
  const [registration, owner] = await Promise.all([
    registrationLine(server, words),
    ownerLink === undefined ? ownerHint(server, words) : ownerLines(ownerLink),
  ]);
  const snapshots = server.scheduledBackups.isLocal
    ? "  Daily snapshots are kept in the data folder. They don't replace an off-site backup.\n"
    : '';
  const where = (data: string) =>
    `  gRPC  ${listening.server}${(config.tls ?? config.acme) ? '  with TLS' : ''}\n  web   ${listening.web}\n  data  ${data}\n${snapshots}${registration}${owner}Stop it with Ctrl-C.\n`;
  if (!config.cluster) return `Holdfast is running as a single server.\n${where(config.serverData)}`;
  const { nodeId, peers } = config.cluster;
  const { faultsToleratedMax, faultsToleratedNow, nodes } = await cluster.status();
  const size = config.cluster.managed ? nodes.length : Object.keys(peers).length;
  const title = `Holdfast ${nodeId} is running in a cluster of ${size} ${size === 1 ? 'node' : 'nodes'}.`;
  const tolerance = `tolerates ${failedNodes(faultsToleratedMax)} when all are up (${faultsToleratedNow} right now)`;
  return `${title}\n  ${tolerance}\n  raft  ${peers[nodeId] ?? ''}\n${where(ownFolder(config))}`;
}

/** The same information as one line of JSON. */
async function facts(server: HoldfastServer, config: Config, ownerLink?: string): Promise<string> {
  const { cluster, tls, acme } = config;
  const { listening } = server;
  const settings = await settingsOf(server);
  const line = {
    event: 'serving',
    node_id: cluster?.nodeId ?? null,
    server_address: listening.server,
    web_address: listening.web,
    tls: (tls ?? acme) !== undefined,
    data: ownFolder(config),
    registration: settings ? shownRegistration(settings, server) : null,
    ...(ownerLink !== undefined && { owner_link: ownerLink }),
  };
  return `${JSON.stringify(line)}\n`;
}

function failedNodes(faults: number): string {
  return faults === 1 ? '1 failed node' : `${faults} failed nodes`;
}

/** Resolves with the first signal. A second one ends the program at once, which is the default behaviour. */
async function stopSignal(): Promise<StopSignal> {
  const names = ['SIGTERM', 'SIGINT'] as const;
  return new Promise((resolve) => {
    const hear = (name: StopSignal) => {
      for (const each of names) process.off(each, hear);
      resolve(name);
    };
    for (const name of names) process.on(name, hear);
  });
}

/** Closes the server. If this takes too long, logs an error and ends the program. */
async function closeInTime(
  server: HoldfastServer,
  signal: StopSignal | undefined,
  limit: number,
  logger: Logger,
): Promise<void> {
  const end = () => forceExit(signal);
  const late = setTimeout(() => {
    logger.error('shutdown is taking too long, so the server is exiting now');
    end();
  }, limit);
  try {
    await server.close();
  } catch (error) {
    logger.error(
      { err: error },
      'the database could not be closed in time, so the server is exiting now. All acknowledged data is safe.',
    );
    // Node.js would wait for hanging threads.
    process.once('exit', end);
    setTimeout(end, lastWords);
  } finally {
    clearTimeout(late);
  }
}

/**
 * For other commands, it is a failure if their output can't be written. A server goes on, for example if its
 * output is in a file on a full disk.
 */
function goOnWithoutReaders(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.removeAllListeners('error');
    stream.on('error', () => undefined);
  }
}

/**
 * SIGHUP makes the server read its certificates again. If a person has started it in a terminal that has gone, SIGHUP
 * stops the server.
 */
function onHangUp(reload: () => void): { readonly gone: Promise<StopSignal>; readonly ignore: () => void } {
  const ofPerson = process.stdin.isTTY || process.stdout.isTTY || process.stderr.isTTY;
  let leave: (signal: StopSignal) => void = () => undefined;
  const gone = new Promise<StopSignal>((resolve) => (leave = resolve));
  const hear = () => {
    if (ofPerson && !hasTerminal()) leave('SIGHUP');
    else reload();
  };
  process.on('SIGHUP', hear);
  return { gone, ignore: () => process.off('SIGHUP', hear) };
}

function hasTerminal(): boolean {
  try {
    closeSync(openSync('/dev/tty', 'r'));
    return true;
  } catch {
    return false;
  }
}
