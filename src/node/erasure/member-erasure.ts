// Each node erases deleted data from the files of its own member (docs/development/design/history.md#in-a-cluster):
// 1. A commit that deletes data also deletes `nothingDeletedKey`. A node that finds the key missing, or written since
//    its last check, enters a deletion in its ledger. It writes a missing key again.
// 2. The database: once its file shows a compaction past the deletion, a defragmentation drops the free pages.
// 3. The log: the node commits padding until etcd has purged every log file that existed at the deletion.
import type { Logger } from 'pino';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { memberStatus, type MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { dataPrefix } from '../../storage/etcd/etcd-store.js';
import { Keyspace } from '../../storage/etcd/keyspace.js';
import { encodePadding, nothingDeletedKey } from '../../storage/etcd/txn-codec.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Condition } from '../conditions/conditions.js';
import { erasureOverdue } from './erasure-conditions.js';
import { ErasureLedger, type Place } from './erasure-ledger.js';
import { erasureTimes, retryPause } from './erasure-times.js';
import { MemberFolder } from './member-folder.js';

const mebibyte = 1_048_576;
/** Free bytes that a defragmentation leaves, for etcd's next log file. */
const copyMargin = 128 * mebibyte;
/** Free bytes that padding needs on every node. etcd's log grows by up to three files before it is purged. */
const paddingRoom = 512 * mebibyte;
/** Entries of padding after which the files and the disks are checked again. */
const entriesPerRun = 100;
/** The oldest log file is purged once two newer ones exist (`--max-wals`), and etcd has taken a snapshot. */
const keptLogFiles = 2;
/** Normal steps. After a long stop they are late at first, so they are reported only once they take `stepTimeout`. */
const steps = {
  compaction: 'the history has not been compacted yet (a running backup can delay this)',
  turn: 'defragmentation is waiting for the other nodes',
  purge: 'etcd has not purged its old log files yet',
};
const failures = {
  member: 'its etcd member cannot reach a majority, is rejecting writes, or is failing',
  files: "etcd's files or erasure.json cannot be read or changed",
};
const stepTimeout = 3_600_000;
const places = ['database', 'log'] as const;
const keyspace = new Keyspace(dataPrefix);

export type ErasurePace = {
  /** Milliseconds before the first check, and between checks. */
  readonly first: number;
  readonly poll: number;
  /** Size of an entry of padding. etcd keeps up to 1,250 entries in memory. */
  readonly paddingBytes: number;
  /** Milliseconds between two such entries if all nodes pad at once. */
  readonly paddingPause: number;
};

const defaultPace: ErasurePace = { first: 10_000, poll: 60_000, paddingBytes: 16_384, paddingPause: 50 };

export type MemberErasureOptions = {
  readonly nodeId: string;
  readonly engine: Pick<Engine, 'client' | 'folder' | 'knownPeers' | 'maintenance'>;
  /** The other nodes that answer. `diskFreeBytes` is 0 if it is unknown. */
  readonly others: () => Iterable<{ readonly id: string; readonly diskFreeBytes: bigint }>;
  /** Milliseconds since 1970. */
  readonly now: () => number;
  readonly logger: Pick<Logger, 'debug' | 'info' | 'warn'>;
  readonly jobObserver?: JobObserver | undefined;
  readonly pace?: Partial<ErasurePace>;
};

/** Erases deleted data from the database and the log of this node's member, and reports when that is overdue. */
export class MemberErasure {
  private readonly pace: ErasurePace;
  private readonly folder: MemberFolder;
  private readonly job: Job;
  private ledger: ErasureLedger | undefined;
  /** Why erasure did not advance in the last run, as clauses. */
  private obstacles: Partial<Record<Place, string | undefined>> = {};
  /** The last defragmentation, until a run has seen it succeed. `compacted`: the revision up to which it erases. */
  private defragmentation: { readonly compacted: number; ended?: number; failure?: string } | undefined;
  /** When a run first found a place late. */
  private lateSince: number | undefined;
  private paddedBytes = 0;

  constructor(private readonly options: MemberErasureOptions) {
    this.pace = { ...defaultPace, ...options.pace };
    this.folder = new MemberFolder(options.engine.folder.path);
    this.job = new Job({
      name: 'erasure',
      observer: options.jobObserver,
      firstDelay: this.pace.first,
      interval: this.pace.poll,
      run: async () => this.run(),
      onError: (err) => {
        // Other parts report an etcd that does not respond. Nobody else knows of an error in these files.
        const isOutage = err instanceof EtcdError || err instanceof StoreError;
        const obstacle = isOutage ? failures.member : failures.files;
        const level = !isOutage && this.obstacles.log !== obstacle ? 'warn' : 'debug';
        this.obstacles = { database: obstacle, log: obstacle };
        options.logger[level]({ err }, `deleted data cannot be erased now, because ${obstacle}`);
      },
    });
  }

  get conditions(): Condition[] {
    const isStuck = this.options.now() - (this.lateSince ?? Infinity) >= stepTimeout;
    const late = places.filter((place) => {
      const obstacle = this.obstacles[place];
      const isBlocked = obstacle !== undefined && !Object.values(steps).includes(obstacle);
      return this.hasWaited(place, 'promised') && (isBlocked || isStuck);
    });
    if (!late[0]) return [];
    const { nodeId } = this.options;
    return [erasureOverdue(nodeId, `etcd's ${late.join(' and ')} on ${nodeId}`, this.obstacles[late[0]])];
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  private async run(): Promise<void> {
    const { engine, now } = this.options;
    const ledger = (this.ledger ??= await ErasureLedger.read(engine.folder.path));
    ledger.limitTimes(now());
    // Its failure must not hold up the rest, but fails the run.
    const [removal] = await Promise.allSettled([this.folder.removeAbandoned(now())]);
    try {
      const status = await memberStatus(engine.client, this.call);
      await this.noteDatabaseFile(ledger, status);
      await this.noteDeletions(ledger, status);
      if (status.hasLeader) {
        const database = await this.eraseDatabase(ledger, status);
        this.obstacles = { database, log: await this.eraseLog(ledger) };
      } else {
        const obstacle = 'the node cannot reach a majority';
        this.obstacles = { database: obstacle, log: obstacle };
      }
    } finally {
      const isLate = places.some((place) => this.hasWaited(place, 'promised'));
      this.lateSince = isLate ? (this.lateSince ?? now()) : undefined;
      await ledger.save();
    }
    if (removal.status === 'rejected') throw removal.reason;
  }

  private async noteDatabaseFile(ledger: ErasureLedger, { revision }: MemberStatus): Promise<void> {
    const { defragmentation } = this;
    // The file is about to change.
    if (defragmentation && defragmentation.ended === undefined) return;
    const file = await this.folder.databaseId();
    if (defragmentation && defragmentation.failure === undefined) {
      ledger.settle('database', defragmentation.compacted);
      this.defragmentation = undefined;
      this.options.logger.info({}, "deleted data was erased from etcd's database");
    } else if (file !== ledger.record.file) {
      // The leader's copy brings its free pages along.
      ledger.add('database', this.options.now(), revision);
    }
    ledger.record.file = file;
  }

  private async noteDeletions(ledger: ErasureLedger, { memberId, hasLeader }: MemberStatus): Promise<void> {
    const { engine, now } = this.options;
    const isNew = ledger.record.memberId !== memberId;
    const { kvs, header } = await engine.client.range(
      { key: nothingDeletedKey, serializable: true },
      this.call,
    );
    const enter = async (revision: bigint | undefined) => {
      if (Number(revision) === ledger.record.seen) return;
      ledger.add('log', now(), (await this.folder.logFiles()).newest);
      ledger.add('database', now(), Number(revision));
      ledger.record.seen = Number(revision);
    };
    // A repair has replaced the member's files.
    if (isNew && ledger.record.memberId !== '')
      ledger.record = { ...ledger.record, memberId: '', seen: 0, database: [], log: [] };
    await enter(kvs[0]?.modRevision ?? header?.revision);
    // A node without a ledger may have run an older version, whose deletions left no notice. So it tells all nodes.
    if (!hasLeader || (kvs.length > 0 && !isNew)) return;
    const put = { case: 'requestPut' as const, value: { key: nothingDeletedKey } };
    const written = await engine.client.txn({ success: [{ request: put }] }, this.call);
    // A compaction keeps the deleted keys of its own revision, so it has to reach this later one.
    await enter(written.header?.revision);
    ledger.record.memberId = memberId;
  }

  /** Returns the obstacle, if there is one. */
  private async eraseDatabase(ledger: ErasureLedger, status: MemberStatus): Promise<string | undefined> {
    const { engine, now, logger } = this.options;
    const oldest = ledger.oldest('database');
    if (!oldest || !this.hasWaited('database', 'begins')) return undefined;
    const last = this.defragmentation;
    if (last && last.ended === undefined) return steps.turn;
    if (last && Math.abs(now() - (last.ended ?? 0)) < retryPause) return last.failure;
    const compacted = await this.folder.compactedRevision();
    if (compacted < oldest.upTo) return steps.compaction;
    if ((await this.folder.freeBytes()) < status.inUseBytes + copyMargin)
      return 'the disk has no space for a second copy of the database';
    const attempt: NonNullable<typeof last> = { compacted };
    this.defragmentation = attempt;
    engine.maintenance.requestDefragmentation((err) => {
      attempt.ended = now();
      if (err !== undefined) {
        attempt.failure = 'defragmentation is failing';
        if (!last) logger.warn({ err }, "deleted data could not be erased from etcd's database yet");
      }
      this.job.wake();
    });
    return last?.failure;
  }

  /** Returns the obstacle, if there is one. */
  private async eraseLog(ledger: ErasureLedger): Promise<string | undefined> {
    const { engine, now, logger } = this.options;
    const files = await this.folder.logFiles();
    ledger.limitLog(files.newest);
    if (ledger.settle('log', files.oldest - 1)) {
      logger.info({ paddedBytes: this.paddedBytes }, "deleted data was erased from etcd's log");
      this.paddedBytes = 0;
    }
    const oldest = ledger.oldest('log');
    if (!oldest || !this.hasWaited('log', 'begins')) return undefined;
    const short = await this.nodeShortOfSpace();
    if (short !== undefined) return `${short} has less than ${paddingRoom / mebibyte} MiB of free disk space`;
    // Once the files are there, only the number of entries counts, which brings the next snapshot.
    const bytes = files.newest < oldest.upTo + keptLogFiles ? this.pace.paddingBytes : 0;
    const pause = this.pace.paddingPause * Object.keys(engine.knownPeers).length;
    for (let i = 0; i < entriesPerRun && !this.job.closed; i += 1) {
      await engine.client.txnBytes(encodePadding(bytes, keyspace, now()), this.call);
      this.paddedBytes += bytes;
      await this.job.sleep(pause);
    }
    this.job.wake();
    return steps.purge;
  }

  private async nodeShortOfSpace(): Promise<string | undefined> {
    const { nodeId, others } = this.options;
    if ((await this.folder.freeBytes()) < paddingRoom) return nodeId;
    return [...others()].find(({ diskFreeBytes: free }) => free > 0n && free < paddingRoom)?.id;
  }

  private hasWaited(place: Place, until: 'begins' | 'promised'): boolean {
    const oldest = this.ledger?.oldest(place);
    return oldest !== undefined && this.options.now() - oldest.time >= erasureTimes[place][until];
  }

  private get call() {
    return { deadline: 5_000, signal: this.job.signal };
  }
}
