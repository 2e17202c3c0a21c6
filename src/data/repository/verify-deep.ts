import { randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { PackFiles } from '../../chat/packs/pack-files.js';
import { chunksOf, packTables } from '../../chat/packs/pack-tables.js';
import { sideRowsOf } from '../../chat/packs/side-index.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import { BlobError, type BlobStore } from '../../storage/blobs/blob-store.js';
import { DiskBlobs } from '../../storage/blobs/disk-blobs.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Entry, Store } from '../../storage/kv/store.js';
import { LmdbStore } from '../../storage/lmdb/lmdb-store.js';
import { backupParts, kindOf } from '../backup/backup-kind.js';
import { checkBackup, readBackup, type BackupEntry, type CheckedBackup } from '../backup/read-backup.js';
import { restoreStore } from '../backup/restore-store.js';
import { MomentReader } from '../store-io/moment-reader.js';
import { RepositoryError } from './repository-error.js';
import { withScratchFolder } from './scratch-folder.js';

export type DeepOptions = {
  /** Opens a backup file, or a snapshot, at its start. */
  readonly open: () => AsyncIterable<Uint8Array>;
  /** The result of `checkBackup`, which saves one of three passes. */
  readonly checked?: CheckedBackup | undefined;
  /** The folder in which the decrypted data is stored meanwhile. Default: the system's temporary folder. */
  readonly scratch?: string | undefined;
  readonly signal?: AbortSignal | undefined;
};

/** Bytes that files leave free, because a server may use the same disk. */
const reserve = 256 * 1_024 * 1_024;

/**
 * Restores a backup into a scratch folder, and compares every row and file with it. Starts no server. Throws
 * RepositoryError or TransferError.
 */
export async function verifyDeep(options: DeepOptions): Promise<CheckedBackup> {
  const { scratch = tmpdir(), signal } = options;
  const open = async function* (): AsyncGenerator<Uint8Array> {
    for await (const chunk of options.open()) {
      signal?.throwIfAborted();
      yield chunk;
    }
  };
  const checked = options.checked ?? (await checkBackup(open()));
  await withScratchFolder(scratch, async (folder) => {
    const contents = await DiskBlobs.open(join(folder, 'files'), { reserve });
    const store = await LmdbStore.open({ folder: join(folder, 'store'), feedBytes: 1_024 * 1_024 });
    try {
      await restoreStore(store, { open, checked, contents, random: randomBytes, wait: setTimeout });
      await compareRestored(open(), store, contents);
    } catch (cause) {
      if (!(cause instanceof BlobError || cause instanceof StoreError)) throw cause;
      const isFull = cause.code === 'FULL' || cause.code === 'OUT_OF_SPACE';
      const reason = isFull
        ? 'not enough disk space. Set TMPDIR to a folder with more space.'
        : cause.message;
      throw new RepositoryError(
        isFull ? 'TARGET' : 'MISMATCH',
        `the test restore in ${scratch} failed: ${reason}`,
        { cause },
      );
    } finally {
      await store.close();
    }
  });
  return checked;
}

/** Throws MISMATCH, or the error of what cannot be read. */
export async function compareRestored(
  backup: AsyncIterable<Uint8Array>,
  store: Pick<Store, 'read'>,
  contents: Pick<BlobStore, 'read'>,
): Promise<void> {
  const rows = rowsOf(store);
  /** The conversations with a lost pack, whose rows come before those of its index. */
  const incomplete = new Set<string>();
  for await (const entry of readBackup(backup)) {
    const { value: row } = await rows.next();
    if (!row || Buffer.compare(row.key, entry.key) !== 0 || !isRestoredValue(entry, row.value))
      throw mismatch(`the row on line ${entry.line}`);
    if (entry.content && !(await isRestoredContent(entry, contents)))
      throw mismatch(`the file on line ${entry.line}`);
    if (entry.kind.table === packTables.pack && !entry.content)
      incomplete.add(packTables.pack.partsOf(entry.key)[0]);
    if (entry.kind.table === packTables.index && !incomplete.has(packTables.index.partsOf(entry.key)[0]))
      await decodeSideRows(row, store, contents);
  }
  if (!(await rows.next()).done) throw mismatch('the number of rows');
}

async function* rowsOf(store: Pick<Store, 'read'>): AsyncGenerator<Entry, undefined> {
  const reader = new MomentReader(store, setTimeout, 500);
  for (const part of backupParts)
    for await (const { entries } of reader.pages(part.range))
      yield* entries.filter(({ key }) => kindOf(key)?.part === part);
}

/** A restore changes only what refers to revisions of the old store. */
function isRestoredValue({ kind, value }: BackupEntry, stored: Uint8Array): boolean {
  if (Buffer.compare(value, stored) === 0) return true;
  const { table: record } = kind;
  if (record !== tables.message && record !== packTables.pack && record !== packTables.index) return false;
  const change = record === tables.message ? { appended: 0 } : { restored: true };
  return isDeepStrictEqual({ ...record.decode(value), ...change }, record.decode(Buffer.from(stored)));
}

async function isRestoredContent(
  { kind, value, content = [] }: BackupEntry,
  contents: Pick<BlobStore, 'read'>,
): Promise<boolean> {
  const pack = kind.table === packTables.pack ? packTables.pack.decode(value) : undefined;
  const expected = Buffer.concat(content);
  let at = 0;
  for (const chunk of pack ? chunksOf(pack) : [tables.piece.decode(value)]) {
    for await (const block of contents.read(chunk, 0, chunk.size)) {
      if (!expected.subarray(at, at + block.length).equals(block)) return false;
      at += block.length;
    }
  }
  // Packed messages must decode, too.
  if (pack) await new PackFiles(contents, true).whole(pack);
  return at === expected.length;
}

/** Throws if the rows that the index of a pack lists cannot be read. */
async function decodeSideRows(
  { key, value }: Entry,
  store: Pick<Store, 'read'>,
  contents: Pick<BlobStore, 'read'>,
): Promise<void> {
  const [id, , number] = packTables.index.partsOf(key);
  const pack = await readRow(store, packTables.pack.at(id, number));
  await sideRowsOf(new PackFiles(contents, true), id, value, pack?.record);
}

function mismatch(what: string): RepositoryError {
  return new RepositoryError('MISMATCH', `the test restore does not match the backup: ${what} is different`);
}
