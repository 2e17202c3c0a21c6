import type { RandomBytes } from '../../chat/context/ids.js';
import { putMessage } from '../../chat/message-log/message-log.js';
import { packTables } from '../../chat/packs/pack-tables.js';
import { uploadAge, uploadMerges } from '../../chat/packs/upload-merges.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { KeyRange, Store } from '../../storage/kv/store.js';
import { Commits } from '../store-io/commits.js';
import { fillStore, type FillOutcome, type Filling } from '../store-io/fill-store.js';
import { IdempotentWriter } from '../store-io/idempotent-writer.js';
import { inOrder } from '../store-io/in-order.js';
import { restorePack } from '../store-io/pack-content.js';
import { withRetries, type Wait } from '../store-io/retry.js';
import { TransferError } from '../store-io/transfer-error.js';
import { sessionsPart, type BackupPart } from './backup-kind.js';
import { readBackup, type BackupEntry, type CheckedBackup } from './read-backup.js';
import { endedValue, mayEndLinks } from './revocable-rows.js';

export type RestoreOptions = {
  /** Opens the file at its start. */
  readonly open: () => AsyncIterable<Uint8Array>;
  /** The result of `checkBackup` for the same file. */
  readonly checked: CheckedBackup;
  /** Takes files and packs. Default: the content of files is left out, and there must be no packs. */
  readonly contents?: Pick<BlobStore, 'put'> | undefined;
  readonly random: RandomBytes;
  readonly wait: Wait;
  /** See `Filling`. */
  readonly prepare?: Filling['prepare'];
  /** Adds what no backup has, after the last entry and before any server uses the data. Has to be idempotent. */
  readonly finish?: () => Promise<void>;
  /** Leaves out sessions, so that everybody has to log in again. */
  readonly withoutSessions?: boolean;
  /** Ends the links and maintenance windows of revocable-rows.ts. Default: they stay, as in a move that loses nothing. */
  readonly endsLinks?: boolean;
  /** Stops between two commits. Another run can resume it. */
  readonly signal?: AbortSignal;
  /** Maximum number of concurrent commits. Default: 64. */
  readonly width?: number;
  /** Old uploads are packed whenever this many have been restored. Default: 2,000. */
  readonly unpackedUploads?: number;
};

/**
 * Restores a backup into an empty store, or resumes an interrupted restore of the same file. Like an import,
 * it only creates entries. `withoutSessions` also ends the sessions that an earlier run has restored, even if
 * that run was complete. If it throws NOT_EMPTY or OTHER_IMPORT, nothing was changed. After CONFLICT, DAMAGED
 * or StoreError, the restore is unfinished.
 */
export async function restoreStore(store: Store, options: RestoreOptions): Promise<FillOutcome> {
  const { checked, random, wait } = options;
  const { sha256, lines } = checked.trailer;
  const filling = { noun: 'restore' as const, sha256, lines, random, wait, prepare: options.prepare };
  const outcome = await fillStore(store, filling, async (done, note) => {
    await writeEntries(store, done, note, options);
    await options.finish?.();
  });
  if (outcome.already && options.withoutSessions) await writeEntries(store, lines, undefined, options);
  return outcome;
}

/** Calls `note` with the last line up to which everything is stored. */
async function writeEntries(
  store: Store,
  done: number,
  note: ((line: number) => Promise<void>) | undefined,
  {
    open,
    checked,
    wait,
    contents,
    withoutSessions = false,
    endsLinks = false,
    signal,
    width = 64,
    unpackedUploads = 2_000,
  }: RestoreOptions,
): Promise<void> {
  let uploads = { count: 0, start: partitions.file.all().start };
  const writer = new IdempotentWriter(store, wait);
  let commits = new Commits();
  let part: BackupPart | undefined;
  const flush = async (line: number) => {
    signal?.throwIfAborted();
    if (commits.all.length === 0) return;
    const leaveOut = withoutSessions && part === sessionsPart;
    const outcomes = await Promise.allSettled(
      commits.all.map(({ entries }) => (leaveOut ? writer.remove(entries) : writer.create(entries))),
    );
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
    commits = new Commits();
    await note?.(line);
  };
  const entries = readBackup(open());
  let line = done;
  for (;;) {
    const next = await entries.next();
    if (next.done) {
      await flush(line);
      if (next.value.trailer.sha256 !== checked.trailer.sha256) {
        throw new TransferError('DAMAGED', 'changed during the restore. Start over with an empty server.');
      }
      return;
    }
    const entry = next.value;
    if (withoutSessions && entry.kind.part === sessionsPart) {
      // An earlier run can only have restored sessions if it has recorded a line.
      if (done === 0) continue;
    } else if (entry.line <= done) continue;
    // A commit with a part of an upload could arrive late, and would then hide the rest, which is packed by then.
    const isInUpload = entry.kind.table === tables.piece || entry.kind.table === tables.fileUse;
    // Store everything before the sessions that give access to it.
    if (entry.kind.part !== part || (!isInUpload && (commits.all.length >= width || commits.full))) {
      await flush(line);
    }
    if (entry.kind.table === tables.file && (uploads.count += 1) > unpackedUploads) {
      // The line is recorded first, so a resumed run never creates rows that are packed already.
      await flush(line);
      await packUploads(store, { start: uploads.start, end: entry.key }, checked, wait);
      uploads = { count: 1, start: entry.key };
    }
    part = entry.kind.part;
    line = entry.line;
    const { key, value, kind, content } = entry;
    if (kind.table === packTables.pack) {
      // `finish` has to replace a pack that was lost before the backup.
      commits.add({ key, value: content ? await restorePack(contents, value, content) : value });
      continue;
    }
    if (content && contents) await putContent(contents, value, content);
    const kept = endsLinks && mayEndLinks(checked.header) ? endedValue(entry) : value;
    if (kept) commits.add({ key, value: asNew({ ...entry, value: kept }) });
  }
}

/** A backup has the rows of packed uploads one by one, and they may not fit into the store like that. */
async function packUploads(
  store: Store,
  range: KeyRange,
  { header }: CheckedBackup,
  wait: Wait,
): Promise<void> {
  const usedBefore = Date.parse(header.backup_time) - uploadAge;
  await withRetries(wait, async () => {
    for await (const commit of uploadMerges(store, { usedBefore, range })) {
      await store.commit(commit).catch((error: unknown) => {
        // The uploads are complete with or without this commit.
        if (!(error instanceof StoreError && error.code === 'UNKNOWN_OUTCOME')) throw error;
      });
    }
  });
}

/** Stores a piece before the entry that refers to it. Repeating this replaces it with the same bytes. */
async function putContent(
  contents: Pick<BlobStore, 'put'>,
  value: Uint8Array,
  blocks: readonly Uint8Array[],
): Promise<void> {
  const piece = tables.piece.decode(value);
  const stored = await contents.put(piece.name, inOrder(blocks));
  if (!Buffer.from(stored.hashes).equals(piece.hashes))
    throw new TransferError('DAMAGED', 'is damaged: the content of a file does not match its checksum');
}

/**
 * Revisions of the old store mean nothing in this one. Messages and packed rows get a revision that is
 * older than every commit here.
 */
function asNew({ key, value, kind }: BackupEntry): Uint8Array {
  if (kind.table === packTables.index)
    return packTables.index.encode({ ...packTables.index.decode(value), restored: true });
  if (kind.table !== tables.message) return value;
  const record = tables.message.decode(value);
  if (record.appended === null) return value;
  return putMessage(...tables.message.partsOf(key), { ...record, appended: 0 }).value;
}
