import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import { ChangeRing } from '../kv/change-ring.js';
import { DamagedValue, type DamageListener } from '../kv/damaged-value.js';
import { StoreError } from '../kv/store-error.js';
import type {
  RequestOptions,
  ChangeBatch,
  Commit,
  CommitResult,
  KeyRange,
  ReadRequest,
  Revision,
  Snapshot,
  Store,
  BatchObserver,
} from '../kv/store.js';
import { validateCommit, validateRange, validateRead } from '../kv/validate.js';
import { allowsChecksums, schemaRowKey, toStored, verifySnapshot } from '../kv/value-checksum.js';
import { decideBatch } from './batch.js';
import { CommitQueue, type Pending } from './commit-queue.js';
import { DamageWatch, type DamageWatchEvents } from './damage-watch.js';
import { DataFolder } from './data-folder.js';
import { DiskSpace, writableBytes, type StoreSize } from './disk-space.js';
import { DurableView } from './durable-view.js';
import { isUnusable, orDamaged, toCommitError, toStoreError } from './lmdb-errors.js';
import {
  DatabaseCopy,
  hasRoomForCopy,
  openFiles,
  removeCopy,
  writeBatch,
  type LmdbFiles,
} from './lmdb-files.js';
import { LmdbMoment } from './lmdb-moment.js';
import { preallocate } from './preallocate.js';
import { lockReadersOut } from './reading-lock.js';
import { WritePauses } from './write-pause.js';
import { WriteWatch } from './write-watch.js';

/** Milliseconds after a failed write until the store tests the disk with an empty write. */
const retryPause = 5_000;

export const frozenReader = 'a backup, export or doctor command has frozen while opening the database';

export type LmdbStoreOptions = {
  readonly folder: string;
  /** Creates a missing store. Default: true. Otherwise `open` throws FolderError MISSING. */
  readonly create?: boolean;
  /** Checks the stored data before anything is changed. `open` throws its errors. Default: accepts everything. */
  readonly accept?: (stored: Pick<Store, 'read'>) => Promise<void>;
  /** Called when commits fail because the disk is full or faulty. */
  readonly onFault?: (error: StoreError) => void;
  /** Also hears of the damaged values that `watchForDamage` finds. */
  readonly onDamage?: DamageListener;
  /** Number of bytes of changes kept in memory for `changes`. Default: 32 MiB. */
  readonly feedBytes?: number;
  /** The same for changes that all readers have had. Default: `feedBytes`. */
  readonly feedHistory?: number;
  /** Called after each written batch of commits. */
  readonly observe?: BatchObserver;
  /**
   * Milliseconds between checks of a running write. After five, the write counts as unanswered. Default:
   * 1,000.
   */
  readonly watchInterval?: number;
};

type LmdbStats = {
  readonly pageSize: number;
  readonly treeBranchPageCount: number;
  readonly treeLeafPageCount: number;
  readonly overflowPages: number;
};

/** A store in a folder, for one process. Does not keep changes from before it was opened. */
export class LmdbStore implements Store {
  private readonly queue = new CommitQueue();
  private underWay: readonly Pending[] = [];
  private flushing: Promise<void> | undefined;
  private closing: Promise<void> | undefined;
  private readonly space = new DiskSpace(() => this.measure());
  private damageWatch: DamageWatch | undefined;
  private holdsReserve = false;
  private readonly watch: WriteWatch;
  /** Why the last write failed, and when (`performance.now`). */
  private fault: { readonly error: StoreError; readonly at: number } | undefined;
  private failed: StoreError | undefined;
  private tellFailure: (error: StoreError) => void = () => undefined;
  /** Resolves if nothing can be written until another process opens the data. */
  readonly failure = new Promise<StoreError>((resolve) => (this.tellFailure = resolve));
  private durable: DurableView;
  private deleted: number | undefined;
  private copy: DatabaseCopy | undefined;
  /** Set while the database is closed, to be replaced by its copy. */
  private replacing: Promise<void> | undefined;
  /** These run before the next batch of commits. */
  private readonly interludes: (() => Promise<void>)[] = [];
  private readonly pauses = new WritePauses(async (work) => {
    this.requireOpen({});
    await this.betweenBatches(async () => {
      this.isPaused = true;
      await work().finally(() => (this.isPaused = false));
    });
  });
  /** A reader is opening the database. No timeout can end this, because a frozen reader may go on at any moment. */
  private isPaused = false;
  private readonly ring: ChangeRing;

  private constructor(
    private readonly folder: DataFolder,
    private files: LmdbFiles,
    private readonly onFault: (error: StoreError) => void,
    private readonly options: LmdbStoreOptions,
    private readonly observe: BatchObserver,
    watchInterval: number,
  ) {
    const { feedBytes = 32 * 1_024 * 1_024, feedHistory } = options;
    this.durable = new DurableView(files, folder.sum);
    if (files.erasureWaits) this.deleted = -Infinity;
    this.ring = new ChangeRing(this.durable.revision, feedBytes, feedHistory);
    this.watch = new WriteWatch(watchInterval, {
      silent: () => this.fallSilent(),
      failed: () => {
        // A restart would only wait for the same reader.
        if (!this.isPaused) this.fail(this.unanswered());
      },
      idle: () => this.tryAgain(),
    });
  }

  /** Throws FolderError, and the errors of `accept`. */
  static async open(options: LmdbStoreOptions): Promise<LmdbStore> {
    const { folder, create = true, accept } = options;
    const { onFault = () => undefined, observe = () => undefined, watchInterval = 1_000 } = options;
    const opened = await DataFolder.open(folder, create);
    let store: LmdbStore | undefined;
    try {
      const { database } = opened;
      if (accept && existsSync(database)) await inspect(database, accept);
      const lockOut = () => lockReadersOut(folder);
      const files = await orDamaged(database, () => openFiles(database, lockOut));
      await opened.made();
      store = new LmdbStore(opened, files, onFault, options, observe, watchInterval);
      await store.pauses.listen(folder);
      await giveToOwner(folder);
      return store;
    } catch (error) {
      await (store ?? opened).close();
      throw error;
    }
  }

  /**
   * Whether data that was deleted before this start is still on the disk, which has no space for a second
   * copy of the database.
   */
  get erasureWaits(): boolean {
    return this.files.erasureWaits;
  }

  /**
   * When the oldest data that is still on the disk was deleted (`performance.now`). -Infinity: before this start.
   * Undefined if there is none.
   */
  get deletedSince(): number | undefined {
    return this.deleted;
  }

  /** Whether writes work, as far as is known. Stays true on a full disk. */
  get writable(): boolean {
    const faulty = this.fault !== undefined && this.fault.error.code !== 'OUT_OF_SPACE';
    return !faulty && !this.failed && !this.watch.silent;
  }

  async read(requests: readonly ReadRequest[], options: RequestOptions = {}): Promise<Snapshot> {
    if (this.replacing) await this.replacing;
    this.requireOpen(options);
    validateRead(requests);
    try {
      const { durable } = this;
      const results = requests.map((request) => durable.answer(request));
      return verifySnapshot(requests, { revision: durable.revision, results }, this.options);
    } catch (cause) {
      if (!(cause instanceof DamagedValue)) this.damageWatch?.suspect();
      throw toStoreError(cause, 'UNAVAILABLE');
    }
  }

  async count(range: KeyRange, options: RequestOptions = {}): Promise<number> {
    if (this.replacing) await this.replacing;
    this.requireOpen(options);
    validateRange(range);
    try {
      return this.durable.count(range);
    } catch (cause) {
      this.damageWatch?.suspect();
      throw toStoreError(cause, 'UNAVAILABLE');
    }
  }

  async commit(commit: Commit, options: RequestOptions = {}): Promise<CommitResult> {
    this.requireOpen(options);
    if (this.watch.silent) throw this.unanswered();
    validateCommit(commit);
    return this.enqueue(commit, options.signal);
  }

  private async enqueue(commit: Commit, signal?: AbortSignal): Promise<CommitResult> {
    const result = this.queue.add(commit, signal);
    this.flushing ??= this.flush();
    return result;
  }

  async *changes(after: Revision, options: RequestOptions = {}): AsyncGenerator<ChangeBatch> {
    if (this.closing) throw closed();
    if (after > this.durable.revision)
      throw new StoreError('INVALID', 'changes were requested from a future revision');
    yield* this.ring.read(after, options.signal);
  }

  /** From now on, keeps the space for deleting allocated, so that other programs can't take it. */
  async holdReserve(): Promise<void> {
    this.holdsReserve = true;
    while (this.flushing) await this.flushing;
    // Commits wait meanwhile, because they extend the same file.
    this.flushing = preallocate(this.folder.database, this.files).then(() => this.flush());
    await this.flushing;
  }

  /** From now on, checks the file regularly. Damage beyond single values ends the store, with a DamagedDatabase as the cause of `failure`. */
  async watchForDamage(onError: DamageWatchEvents['onError']): Promise<void> {
    const onDamagedValue = (key: Buffer) => void this.options.onDamage?.({ key });
    this.folder.damagedKeys.forEach(onDamagedValue);
    this.damageWatch ??= new DamageWatch(this.folder.database, this.files.root, {
      onDamage: (cause) => this.fail(new StoreError('CORRUPT', cause.finding, { cause })),
      onDamagedValue,
      onError,
    });
    await this.damageWatch.start();
  }

  /**
   * Replaces the database by a copy without the deleted data. Calls wait only while the files are exchanged. Throws an
   * error that says what prevents it. Wait for it before `close`, and before calling it again.
   */
  async erase(signal: AbortSignal): Promise<void> {
    this.requireOpen({ signal });
    const { database } = this.folder;
    await removeCopy(database);
    if (!(await hasRoomForCopy(database)))
      throw new Error('the disk has no space for a second copy of the database');
    // The copy of a damaged database could look intact.
    if ((await this.damageWatch?.verify(signal)) === false) throw new Error('the database is damaged');
    const began = performance.now();
    const copy = new DatabaseCopy(this.files, database);
    let lock: Awaited<ReturnType<typeof lockReadersOut>>;
    try {
      await this.betweenBatches(() => void (this.copy = copy));
      await copy.fill(signal);
      lock = await lockReadersOut(dirname(database));
      if (!lock) throw new Error('a backup or export is reading the database');
      await this.betweenBatches(async () => this.switchTo(copy, began));
    } finally {
      this.copy = undefined;
      await lock?.release();
      await copy.discard();
    }
    // It visits every file in the folder, so commits must not wait for it.
    await giveToOwner(dirname(database));
  }

  /** Keeps commits waiting during `work`. Throws if the store fails first. */
  private async betweenBatches(work: () => Promise<void> | undefined): Promise<void> {
    const done = new Promise<void>((resolve, reject) => {
      this.interludes.push(async () => Promise.resolve().then(work).then(resolve, reject));
    });
    this.flushing ??= this.flush();
    const failure = await Promise.race([done, this.failure]);
    if (failure) throw failure;
  }

  private async switchTo(copy: DatabaseCopy, began: number): Promise<void> {
    this.requireOpen({});
    if (!this.durable.current) this.recover();
    await copy.complete();
    await this.damageWatch?.close();
    this.replacing = this.reopen(copy).catch((cause: unknown) =>
      this.fail(toStoreError(cause, 'UNAVAILABLE')),
    );
    await this.replacing;
    this.replacing = undefined;
    if (this.failed) throw this.failed;
    this.deleted = copy.erases ? began : undefined;
    if (this.holdsReserve) await preallocate(this.folder.database, this.files);
  }

  private async reopen(copy: DatabaseCopy): Promise<void> {
    this.durable.close();
    this.files = { ...(await copy.replace()), erasureWaits: false };
    this.durable = new DurableView(this.files, this.durable.sum);
    this.damageWatch = this.damageWatch?.successor(this.files.root);
    await this.damageWatch?.start();
  }

  /** Size of the database, and free space on its disk. */
  async size(): Promise<StoreSize & { readonly full: boolean }> {
    if (this.replacing) await this.replacing;
    this.requireOpen({});
    if (this.watch.silent) throw this.unanswered();
    const size = await this.measure();
    return {
      ...size,
      full: this.fault?.error.code === 'OUT_OF_SPACE' || this.space.isFull(writableBytes(size)),
    };
  }

  /**
   * Throws UNAVAILABLE if a write is not answered. LMDB's thread then keeps the database open until the
   * process ends, and `process.exit` waits for that thread.
   */
  async close(): Promise<void> {
    this.closing ??= this.release();
    await this.closing;
  }

  private async release(): Promise<void> {
    // Not awaited yet, because the disk may hang.
    const watchEnded = this.damageWatch?.close();
    if (this.watch.silent) this.fail(this.unanswered());
    await Promise.race([this.flushing, this.failure]);
    this.watch.close();
    this.ring.close();
    if (this.flushing) throw this.failed ?? this.unanswered();
    await this.pauses.close();
    await watchEnded;
    // After a failure, LMDB may already have released it.
    if (!this.failed) this.durable.close();
    await this.files.root.close();
    await this.folder.close();
  }

  /** Makes every later call fail. */
  private fail(error: StoreError): void {
    if (this.failed) return;
    this.failed = error;
    this.answerAll();
    this.tellFailure(error);
  }

  private fallSilent(): void {
    this.answerAll();
    if (this.closing) this.fail(this.unanswered());
    else this.onFault(this.unanswered());
  }

  /** Rejects all commits although a write is still running. The next commit reads what it has done. */
  private answerAll(): void {
    const unknown = new StoreError('UNKNOWN_OUTCOME', 'a disk write timed out');
    for (const { reject } of this.underWay) reject(unknown);
    this.queue.refuseAll(this.unanswered());
  }

  /**
   * Tests the disk with an empty write. While the server reports that it can't write, clients may send
   * nothing that would show that it can again.
   */
  private tryAgain(): void {
    if (!this.fault || this.closing || this.failed) return;
    if (performance.now() - this.fault.at < retryPause) return;
    this.enqueue({ checks: [], writes: [], reserve: true }).catch(() => undefined);
  }

  /** The error for commits of which nothing was written. */
  private unanswered(): StoreError {
    return new StoreError(
      'UNAVAILABLE',
      this.isPaused ? frozenReader : 'the disk is not responding to writes',
    );
  }

  private requireOpen({ signal }: RequestOptions): void {
    if (this.closing) throw closed();
    if (this.failed) throw new StoreError('UNAVAILABLE', this.failed.message, { cause: this.failed });
    if (signal?.aborted) throw new StoreError('UNAVAILABLE', 'the request was canceled before it started');
  }

  /**
   * Writes the waiting commits, one transaction after the other. Commits that arrive during a transaction
   * wait for the next one.
   */
  private async flush(): Promise<void> {
    // Lets commits from the same turn of the event loop join the first transaction.
    await Promise.resolve();
    while (this.queue.length > 0 || this.interludes.length > 0) {
      const wait = this.queue.untilDue();
      if (wait) await wait;
      this.watch.begin();
      const interlude = this.interludes.shift();
      if (interlude) {
        await interlude();
        this.watch.end();
        continue;
      }
      this.underWay = this.queue.takeBatch();
      const pending = await this.withRoom(this.underWay);
      let written = false;
      try {
        if (!this.durable.current) this.recover();
        const commits = pending.map(({ commit }) => commit);
        const checksums = allowsChecksums(this.durable.answer({ key: schemaRowKey })[0]?.value);
        const outcome = decideBatch(this.durable, this.durable.revision, commits, (key, value) =>
          toStored(key, value, checksums),
        );
        if (outcome.batches.length > 0) {
          written = true;
          this.durable.current = false;
          const began = performance.now();
          this.copy?.note(outcome);
          if (outcome.erases) this.deleted ??= began;
          await writeBatch(this.files, outcome, this.durable.sum, checksums);
          this.durable.renew();
          this.observe({ commits: pending.length, milliseconds: performance.now() - began });
          this.fault = undefined;
        }
        for (const batch of outcome.batches) this.ring.push(batch);
        pending.forEach(({ resolve }, i) => resolve(outcome.results[i] ?? { ok: false }));
      } catch (cause) {
        const refusal = await this.afterFailure(cause, written);
        this.fault = { error: refusal, at: performance.now() };
        if (!this.failed) this.onFault(refusal);
        for (const { reject } of pending) reject(refusal);
      }
      this.underWay = [];
      this.watch.end();
    }
    this.flushing = undefined;
  }

  /** Returns the error for the callers. */
  private async afterFailure(cause: unknown, written: boolean): Promise<StoreError> {
    const error = await toCommitError(cause, written ? 'UNKNOWN_OUTCOME' : 'UNAVAILABLE');
    if (error.code !== 'OUT_OF_SPACE') this.damageWatch?.suspect();
    try {
      const told = this.ring.revision;
      this.recover();
      if (written) this.durable.beginAnew();
      return this.durable.revision === told ? await this.folder.explain(error) : error;
    } catch (later) {
      // If the database is still usable, the next commit calls `recover` again.
      if (isUnusable(later)) {
        this.underWay = [];
        this.fail(error);
      }
      return error;
    }
  }

  /**
   * Reads the latest state. If it contains changes that the change feed has missed, its readers must read the
   * store again.
   */
  private recover(): void {
    const { durable, ring } = this;
    durable.renew();
    if (durable.revision !== ring.revision) ring.restart(durable.revision);
  }

  /**
   * Returns the commits for which there is space, and rejects the others. When the disk is nearly full, only
   * commits with `reserve` may use the rest.
   */
  private async withRoom(pending: readonly Pending[]): Promise<readonly Pending[]> {
    if (await this.space.look()) {
      this.forgetDeadReaders();
      if (this.holdsReserve) await preallocate(this.folder.database, this.files);
    }
    return pending.filter(({ commit, bytes, reject }) => {
      const fits = this.space.take(bytes, Number(commit.reserve ?? 0));
      if (!fits)
        reject(
          new StoreError('OUT_OF_SPACE', 'the disk is nearly full, and the remaining space is reserved'),
        );
      return fits;
    });
  }

  /**
   * Removes the readers of processes that were killed, such as backups. LMDB would never reuse the pages that
   * they have read.
   */
  private forgetDeadReaders(): void {
    try {
      this.files.root.readerCheck();
    } catch {
      // The commits can continue. This only costs space, and is tried again.
    }
  }

  private async measure(): Promise<StoreSize> {
    const stats = this.files.data.getStats() as LmdbStats;
    const pages = stats.treeBranchPageCount + stats.treeLeafPageCount + stats.overflowPages;
    return { ...(await this.folder.size()), bytesInUse: pages * stats.pageSize };
  }
}

async function inspect(database: string, accept: NonNullable<LmdbStoreOptions['accept']>): Promise<void> {
  const moment = await LmdbMoment.ofDatabase(database);
  try {
    await accept(moment);
  } finally {
    await moment.close();
  }
}

function closed(): StoreError {
  return new StoreError('CLOSED', 'the store is closed');
}
