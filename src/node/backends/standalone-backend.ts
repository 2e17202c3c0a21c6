import { randomBytes } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { NodeHealth, NodeRole, SpaceLevel } from '../../api/holdfast/v1/cluster_pb.js';
import { nothingMissing, type MissingBlobs } from '../../chat/blob-replication/blob-reconciler.js';
import { importUnfinished } from '../../chat/store-access/import-state.js';
import { readIncarnation } from '../../chat/store-access/incarnation.js';
import { newestSchema, raiseSchema, readSchema } from '../../chat/store-access/schema.js';
import { Job } from '../../platform/jobs/job.js';
import { timeZoneData } from '../../platform/time/time-zone.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { BlockScheduler } from '../../storage/blobs/block-scheduler.js';
import { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import { serverHistory } from '../../storage/kv/change-ring.js';
import type { Store, BatchObserver } from '../../storage/kv/store.js';
import { DamagedDatabase } from '../../storage/lmdb/damaged-database.js';
import { databaseIn } from '../../storage/lmdb/data-folder.js';
import { LmdbStore, frozenReader } from '../../storage/lmdb/lmdb-store.js';
import { fileReserve, filesFolder } from '../blobs/files-folder.js';
import { readStoredTime } from '../clock/clock-monitor.js';
import { encodeClock } from '../clock/encode-clock.js';
import type { StoredTime } from '../clock/jump-detector.js';
import { machineClock } from '../clock/machine-clock.js';
import { ServiceClock } from '../clock/service-clock.js';
import type { Config } from '../../config/config.js';
import { DatabaseErasure } from '../erasure/database-erasure.js';
import { Conditions, encodeCondition, type Condition } from '../conditions/conditions.js';
import { nodeConditions } from '../conditions/node-conditions.js';
import type { OwnAddresses } from '../peers/node-directory.js';
import { StartError } from '../../process/start-error.js';
import { build, version } from '../../process/version.js';
import { announcedAddresses } from '../public-url/announced-addresses.js';
import { DamagedRows } from '../repair/damaged-rows.js';
import type { Addresses } from '../../rpc/request-context.js';
import type { Cluster, ClusterStatus, NodeStatus, ChatReports } from '../status/cluster.js';
import type { Backend } from './backend.js';
import {
  migrateSingle,
  requireUsableData,
  type SingleMigrationOptions,
} from '../migrations/migrate-single.js';
import { UpgradeHold } from '../migrations/upgrade-hold.js';

/** Free space in bytes below which the level is LOW. The store itself reserves some space. */
const low = 256 * 1_024 * 1_024;

/** Milliseconds between two log entries about a failing disk. */
const faultPause = 10_000;

/** Milliseconds between measurements of the free space. */
const spaceInterval = 10_000;

const nodeId = 'standalone';

const upgradePostponed: Condition = {
  id: 'UPGRADE_POSTPONED',
  severity: 'warning',
  nodeId,
  message:
    'The data could not be upgraded at the last start. Features that need the new schema are turned off.',
  remedy:
    'Fix the cause shown in the log, such as a full disk or an unreachable bucket, and restart the server.',
};

export type StandaloneOptions = SingleMigrationOptions & {
  readonly config: Config;
  readonly logger: Pick<Logger, 'info' | 'warn' | 'error'>;
  readonly observe: BatchObserver;
  /** Tells the operator how to get the server back. */
  readonly restoreAdvice: (damage: DamagedDatabase) => string;
};

/** A single server with the embedded store. */
export class StandaloneBackend implements Backend, Cluster {
  readonly cluster = this;
  readonly leads = true;
  readonly runsJobs = true;
  readonly alone = true;
  readonly quotaBytes = 0;
  readonly requestTimeout = undefined;
  readonly leaderChanges = 0;
  readonly reports: ChatReports & { missing: MissingBlobs } = {
    missing: nothingMissing,
    unindexedMessages: 0,
  };
  readonly failure: Promise<Error>;
  readonly conditions: Conditions;
  private readonly erasure: DatabaseErasure;
  private readonly spaceJob: Job;
  /** As last measured. */
  private space: { readonly space: SpaceLevel; readonly diskFreeBytes: bigint } | undefined;
  private readonly hold: UpgradeHold;
  addresses: Addresses = { servers: [], webServers: [] };
  private own: OwnAddresses = { server: '', web: '' };

  private constructor(
    private readonly options: StandaloneOptions,
    private readonly store: LmdbStore,
    readonly clock: ServiceClock,
    private readonly damaged: DamagedRows,
  ) {
    const { config, logger } = options;
    this.conditions = new Conditions(logger, () => nodeConditions({ ...this.ownStatus, ...this.space }));
    this.spaceJob = new Job({
      name: 'free_space',
      observer: undefined,
      interval: spaceInterval,
      firstDelay: 0,
      run: async () => {
        await this.node();
      },
    });
    this.erasure = new DatabaseErasure(nodeId, store, logger);
    this.hold = new UpgradeHold({
      serverData: config.serverData,
      logger,
      now: Date.now,
      readSchema: async () => readSchema(store),
    });
    this.failure = store.failure.then(
      ({ message, cause }) =>
        explainDamage(options, cause) ??
        new StartError(
          `the server can no longer write to ${config.serverData} (${message}). Check the disk, then start the server again.`,
        ),
    );
  }

  get ready(): boolean {
    return this.store.writable;
  }

  /** Throws FolderError, SchemaError, or StartError if an import into the store is incomplete. */
  static async open(options: StandaloneOptions): Promise<StandaloneBackend> {
    const { config, logger, observe } = options;
    const { serverData: folder } = config;
    const onFault = faultLog(folder, logger);
    const stored = (await readStoredTime(folder)) ?? (await lastWrite(folder));
    const damaged = new DamagedRows(nodeId);
    const store = await LmdbStore.open({
      folder,
      accept: async (data) => requireUsableData(data, folder),
      onFault,
      onDamage: damaged.note,
      observe,
      feedHistory: serverHistory,
    }).catch((error: unknown) => {
      throw explainDamage(options, error) ?? error;
    });
    try {
      if (await importUnfinished(store)) {
        throw new StartError(
          `an import or restore into ${config.serverData} was interrupted. Finish it first by running it again with the same file.`,
        );
      }
      await migrateSingle(store, options);
      await store.holdReserve();
      await store.watchForDamage((err) => logger.warn({ err }, 'could not check the database for damage'));
      if (store.erasureWaits) {
        const { bytes, bytesAvailable } = await store.size();
        logger.warn(
          { bytes, bytesAvailable },
          'deleted data is still on the disk. It will be erased once there is enough free space for a second copy of the database.',
        );
      }
      const backend = new StandaloneBackend(
        options,
        store,
        new ServiceClock(machineClock(), true, stored),
        damaged,
      );
      await backend.hold.check();
      return backend;
    } catch (error) {
      await store.close();
      throw error;
    }
  }

  async start(): Promise<Store> {
    this.conditions.watch(() => this.erasure.conditions);
    this.conditions.watch(() => this.damaged.conditions);
    this.damaged.start(this.store);
    this.erasure.start();
    this.spaceJob.start();
    const { hold } = this;
    this.conditions.watch(() =>
      hold.schema < newestSchema && !hold.current ? [upgradePostponed] : hold.conditions,
    );
    hold.start();
    return Promise.resolve(this.store);
  }

  get upgradeHold(): Cluster['upgradeHold'] {
    return this.hold.current;
  }

  async finalizeUpgrade(): Promise<void> {
    await raiseSchema(this.store);
    this.options.logger.info({ schema: newestSchema }, 'an operator has finalized the upgrade');
    await this.hold.check();
  }

  async openBlobs(turns: BlockScheduler): Promise<BlobStore> {
    const { serverData, files } = this.options.config;
    const folder = join(serverData, filesFolder);
    const disk = await DiskBlobs.open(folder, { reserve: fileReserve, turns });
    if (!files.s3) return disk;
    const { openBucket } = await import('../blobs/open-bucket.js');
    const random = (count: number) => randomBytes(count);
    const incarnation = await readIncarnation({ store: this.store, random });
    const isMyTurn = () => true;
    const { logger } = this.options;
    const health = { nodeId, conditions: this.conditions };
    return openBucket({ s3: files.s3, folder, disk, nodes: disk, incarnation, isMyTurn, logger, health });
  }

  announce(own: OwnAddresses): void {
    this.own = own;
    this.addresses = announcedAddresses(this.options.config, [own]);
  }

  /** A single server has no other nodes. */
  share(): void {
    return undefined;
  }

  async searchRemoteIndexes(): Promise<undefined> {
    return Promise.resolve(undefined);
  }

  async status(): Promise<ClusterStatus> {
    const nodes = [await this.node()];
    return {
      nodeId,
      nodes,
      faultsToleratedNow: 0,
      faultsToleratedMax: 0,
      conditions: this.conditions.encode(),
    };
  }

  async node(): Promise<NodeStatus> {
    const stored = await this.storeStatus().catch(() => undefined);
    if (stored) this.space = { space: stored.space, diskFreeBytes: stored.diskFreeBytes };
    return { ...this.ownStatus, ...stored, conditions: this.conditions.own.map(encodeCondition) };
  }

  private get ownStatus() {
    return {
      id: nodeId,
      serverAddress: this.own.server,
      webAddress: this.own.web,
      role: NodeRole.STANDALONE,
      // A single server is its own majority, and loses it when the disk fails.
      health: this.ready ? NodeHealth.HEALTHY : NodeHealth.NO_QUORUM,
      version,
      build,
      timeZoneData,
      missingFileBytes: BigInt(this.reports.missing.bytes),
      ...this.underReplicated,
      ...encodeClock(this.clock.read()),
      unindexedMessages: BigInt(this.reports.unindexedMessages),
    };
  }

  private get underReplicated() {
    // With a bucket, `missing` is what this server has and must move there.
    const { files, packs } =
      this.options.config.files.s3?.retire === false ? nothingMissing : this.reports.missing;
    return { underReplicatedFiles: files, underReplicatedPacks: packs };
  }

  private async storeStatus() {
    const { revision } = await this.store.read([]);
    const { bytes, bytesInUse, bytesAvailable, full } = await this.store.size();
    return {
      appliedRevision: BigInt(revision),
      databaseBytes: BigInt(bytes),
      databaseBytesInUse: BigInt(bytesInUse),
      diskFreeBytes: BigInt(bytesAvailable),
      space: levelOf(bytesAvailable + bytes - bytesInUse, full),
    };
  }

  async close(): Promise<void> {
    await this.conditions.close();
    await this.spaceJob.close();
    await this.damaged.close();
    await this.erasure.close();
    await this.hold.close();
    await this.store.close();
  }
}

function explainDamage({ restoreAdvice }: StandaloneOptions, cause: unknown): StartError | undefined {
  if (!(cause instanceof DamagedDatabase)) return undefined;
  return new StartError(`${cause.finding}. ${restoreAdvice(cause)}`, { cause });
}

/** For folders of versions that stored no time. */
async function lastWrite(folder: string): Promise<StoredTime | undefined> {
  const found = await stat(databaseIn(folder)).catch(() => undefined);
  return found && { time: found.mtimeMs, jump: 0 };
}

/** Logs that the disk fails, but not for every call. */
function faultLog(folder: string, logger: Pick<Logger, 'error'>): (error: Error) => void {
  let silentUntil = -Infinity;
  return (error) => {
    const now = performance.now();
    if (now < silentUntil) return;
    silentUntil = now + faultPause;
    const advice = error.message === frozenReader ? 'Resume or end that process.' : 'Check the disk.';
    const message = `new data is being rejected because ${folder} cannot be written (${error.message}). ${advice}`;
    logger.error({ err: error }, message);
  };
}

function levelOf(room: number, full: boolean): SpaceLevel {
  if (full) return SpaceLevel.FULL;
  return room < low ? SpaceLevel.LOW : SpaceLevel.OK;
}
