import { existsSync } from 'node:fs';
import { chmod, open as openFile, rename, rm, stat, statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { open, type Database, type RootDatabase, type Transaction } from 'lmdb';
import type { FolderLock } from '../../platform/folder/folder-lock.js';
import { syncFolder } from '../../platform/folder/sync-folder.js';
import type { BatchOutcome, StoredWrite } from './batch.js';
import { decodeChecksum, encodeChecksum, hashEntry, type Checksum } from './checksum.js';

const deletedKey = Buffer.from('deleted');
const revisionKey = Buffer.from('revision');
const checksumKey = Buffer.from('checksum');
const copyChunk = 500;
/** A copy is synced after this many bytes, so that the sync of a commit never waits for more. */
const syncBytes = 8 * 1_024 * 1_024;
/** Number of bytes that must remain free after a copy. */
const copyMargin = 8 * 1_024 * 1_024;

/** The entries, whose values begin with 8 bytes for their revision, and data about the store. */
export type LmdbFiles = {
  readonly root: RootDatabase;
  readonly data: Database<Buffer, Buffer>;
  readonly meta: Database<Buffer, Buffer>;
  /** Deleted data may still be in the file, because there was no space for a copy without it. */
  readonly erasureWaits: boolean;
};

export type Databases = Omit<LmdbFiles, 'erasureWaits'>;

const binary = { keyEncoding: 'binary', encoding: 'binary' } as const;

type OpenOptions = { readonly noSync?: boolean; readonly readOnly?: boolean };

function openDatabase(path: string, options: OpenOptions = {}): Databases {
  const root = open({
    path,
    noSubdir: true,
    maxDbs: 4,
    // The promise of a commit resolves after its fdatasync (docs/development/design/storage.md#writing-a-batch).
    overlappingSync: false,
    // The store groups commits itself, so LMDB should write each batch at once.
    eventTurnBatching: false,
    ...options,
  });
  return {
    root,
    data: root.openDB<Buffer, Buffer>('data', binary),
    meta: root.openDB<Buffer, Buffer>('meta', binary),
  };
}

/** For a process that reads while another one writes. */
export function openToRead(path: string): Databases {
  return openDatabase(path, { readOnly: true });
}

/**
 * Opens the database. If data was deleted since the last start, first copies the database, so that nothing
 * deleted remains in the file. A lock keeps others from reading meanwhile: they would use the same lock file
 * for the new database, with information about the old one. If there is no space for a copy, or somebody is
 * reading, the database stays as it is.
 */
export async function openFiles(
  path: string,
  lockOut: () => Promise<Pick<FolderLock, 'release'> | undefined>,
): Promise<LmdbFiles> {
  await removeCopy(path);
  let files = openDatabase(path);
  const erases = files.meta.getBinary(deletedKey) !== undefined;
  const lock = erases && (await hasRoomForCopy(path)) ? await lockOut() : undefined;
  if (lock) {
    try {
      const copy = new DatabaseCopy(files, path);
      await copy.fill();
      await copy.complete();
      files = await copy.replace();
      await copy.discard();
    } finally {
      await lock.release();
    }
  }
  const erasureWaits = erases && !lock;
  for (const file of filesOf(path)) if (existsSync(file)) await chmod(file, 0o600);
  return { ...files, erasureWaits };
}

/** Without a transaction, returns the current revision. */
export function readRevision({ meta }: Databases, transaction?: Transaction): number {
  const stored = meta.get(revisionKey, transaction && { transaction });
  return Number(stored?.readBigUInt64BE() ?? 0n);
}

export function readChecksum({ meta }: Databases): Checksum | undefined {
  return decodeChecksum(meta.getBinary(checksumKey));
}

/**
 * Writes a batch as one transaction in LMDB's writing thread. Resolves once it is on the disk. Unlike a
 * transaction with a callback, it never waits for the main thread, which may be busy with calls. `stored`:
 * returns the current value of a key. `sum`: the current checksum, if it is known.
 */
export async function writeBatch(
  { root, data, meta }: Databases,
  outcome: BatchOutcome,
  sum: number | undefined,
  hasValueChecksums: boolean,
): Promise<void> {
  const { writes, revision, erases } = outcome;
  let change = 0;
  for (const { key, value, before } of writes)
    change = (change + hashEntry(key, value) - hashEntry(key, before)) | 0;
  const failures: Error[] = [];
  await root.batch(() => {
    let done = 0;
    try {
      for (const write of writes) {
        apply(data, write);
        done += 1;
      }
      void meta.put(revisionKey, encodeRevision(revision));
      if (sum !== undefined)
        void meta.put(checksumKey, encodeChecksum({ revision, sum: (sum + change) | 0 }, hasValueChecksums));
      if (erases) void meta.put(deletedKey, Buffer.of(1));
    } catch (error) {
      // lmdb would commit the writes before the error. Undo them in the same transaction.
      failures.push(error instanceof Error ? error : new Error(String(error)));
      for (const { key, before } of writes.slice(0, done)) apply(data, { key, value: before });
    }
  });
  for (const failure of failures) throw failure;
}

function apply(data: LmdbFiles['data'], { key, value }: Pick<StoredWrite, 'key' | 'value'>): void {
  if (value) void data.put(key, value);
  else void data.remove(key);
}

export function encodeRevision(revision: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(revision));
  return bytes;
}

/**
 * Copies every entry to a new database, while the old one may be written. This is the only way to erase deleted data:
 * LMDB reuses pages without erasing them, and its compacting copy keeps the contents of gaps in pages.
 */
export class DatabaseCopy {
  private readonly to: Databases;
  private readonly changed = new Map<string, Buffer>();
  /** Data was deleted during the copy, and may be in the new file too. */
  erases = false;

  /** `path`: of `from`. Call `discard` in the end. */
  constructor(
    private readonly from: Databases,
    private readonly path: string,
  ) {
    this.to = openDatabase(copyPath(path), { noSync: true });
  }

  /** Call this with each batch that may have been written since the copy was created. */
  note({ writes, erases }: BatchOutcome): void {
    for (const { key } of writes) this.changed.set(key.toString('latin1'), key);
    this.erases ||= erases;
  }

  /** Works in short steps. */
  async fill(signal?: AbortSignal): Promise<void> {
    const { from, to } = this;
    for (const file of filesOf(copyPath(this.path))) await chmod(file, 0o600);
    let unsynced = 0;
    for (let start: Buffer | undefined; ; await nextTurn()) {
      signal?.throwIfAborted();
      const range = start ? { start, exclusiveStart: true } : {};
      const entries = [...from.data.getRange({ ...range, limit: copyChunk })];
      if (entries.length === 0) break;
      to.root.transactionSync(() => {
        for (const { key, value } of entries) to.data.putSync(key, value);
      });
      start = entries.at(-1)?.key;
      for (const { key, value } of entries) unsynced += key.length + value.length;
      if (unsynced < syncBytes) continue;
      unsynced = 0;
      await sync(copyPath(this.path));
    }
    await sync(copyPath(this.path));
  }

  /** Adds the noted changes, and makes the copy durable. From now on, nothing may write to the old database. */
  async complete(): Promise<void> {
    const { from, to } = this;
    from.root.resetReadTxn();
    const checksum = from.meta.getBinary(checksumKey);
    to.root.transactionSync(() => {
      for (const key of this.changed.values()) {
        const value = from.data.getBinary(key);
        if (value) to.data.putSync(key, value);
        else to.data.removeSync(key);
      }
      to.meta.putSync(revisionKey, encodeRevision(readRevision(from)));
      if (checksum) to.meta.putSync(checksumKey, checksum);
      if (this.erases) to.meta.putSync(deletedKey, Buffer.of(1));
    });
    await to.root.flushed;
    await to.root.close();
    await sync(copyPath(this.path));
  }

  /** After `complete`: closes the old database, and returns the new one in its place. Nobody else may have it open. */
  async replace(): Promise<Databases> {
    await this.from.root.close();
    await rename(copyPath(this.path), this.path);
    await syncFolder(dirname(this.path));
    return openDatabase(this.path);
  }

  /** Removes what is left of the copy. */
  async discard(): Promise<void> {
    await this.to.root.close();
    await removeCopy(this.path);
  }
}

/** Checks the space first, because a memory-mapped file on a full disk crashes the program (SIGBUS). */
export async function hasRoomForCopy(path: string): Promise<boolean> {
  const { bavail, bsize } = await statfs(dirname(path));
  return bavail * bsize > (await stat(path)).size + copyMargin;
}

/** Of the database at `path`. */
export async function removeCopy(path: string): Promise<void> {
  for (const file of filesOf(copyPath(path))) await rm(file, { force: true });
}

function copyPath(path: string): string {
  return `${path}.new`;
}

function filesOf(path: string): string[] {
  return [path, `${path}-lock`];
}

async function sync(path: string): Promise<void> {
  const file = await openFile(path, 'r+');
  try {
    await file.sync();
  } finally {
    await file.close();
  }
}
