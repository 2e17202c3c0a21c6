import type { Attachments } from '../../chat/attachments/attachments.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { Entry, Key } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../../chat/concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { confirmedTime } from '../../chat/context/confirmed-time.js';
import { isGroupId, isId } from '../../chat/context/ids.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import { applied } from '../../chat/store-access/optimistic.js';
import { readRange } from '../../chat/store-access/read-all.js';
import type { FileQuota } from './file-quota.js';
import { FileUses } from './file-uses.js';
import { isPicture } from './shown-pictures.js';

const hour = 3_600_000;
/** How long an upload can take, and a complete file can wait for its message. */
const unsentFor = 24 * hour;
/**
 * A file has to be unused for this long, without a change of its record, before it is deleted: longer than sending a
 * message with it can take. Measured since this node has first seen it, so wrong clocks do no harm.
 */
const unusedFor = hour;

/** All rows of one file. */
type FileRows = { readonly id: string; readonly rows: readonly Entry[] };

/**
 * Deletes files that no message has any more, and those that were never sent. Nobody can read such a file in
 * the meantime, because each download checks a message that has it.
 */
export class FileCollector {
  private closed = false;
  /** Unused files, with their revision and the time when they were first found. */
  private seen: ReadonlyMap<string, { readonly revision: number; readonly since: number }> = new Map();

  constructor(
    private readonly context: ChatContext,
    private readonly contents: Pick<BlobStore, 'remove'>,
    private readonly space: Pick<FileQuota, 'free'>,
    private readonly attachments: Pick<Attachments, 'isKept'>,
  ) {}

  /** Ends a running search soon. */
  close(): void {
    this.closed = true;
  }

  /** Searches all files once. Returns the number of those that were deleted. */
  async collect(): Promise<number> {
    let deleted = 0;
    const now = this.context.elapsed();
    const found = new Map<string, { revision: number; since: number }>();
    const uses = new FileUses(this.context);
    for await (const files of this.pages()) {
      for (const file of files) {
        if (this.closed || !(await this.isUnused(file, uses))) continue;
        const revision = rowsOf(file, 'i')[0]?.revision ?? 0;
        const before = this.seen.get(file.id);
        const since = before?.revision === revision ? before.since : now;
        if (now - since < unusedFor) found.set(file.id, { revision, since });
        else if (await this.delete(file)) deleted += 1;
      }
      await yieldToEventLoop();
    }
    this.seen = found;
    if (deleted > 0) this.context.logger.info({ files: deleted }, 'files that no message has were deleted');
    return deleted;
  }

  private async *pages(): AsyncGenerator<readonly FileRows[], undefined> {
    const { store } = this.context;
    const { start: first, end } = partitions.file.all();
    for (let start: Key = first; !this.closed;) {
      const [rows = []] = (await store.read([{ start, end }])).results;
      const files = byFile(rows);
      const last = files.at(-1);
      if (!last) return;
      // The page may end within the rows of its last file.
      const isCut = rows.length === limits.readEntries;
      if (isCut && files.length === 1) {
        yield [{ id: last.id, rows: await readRange(store, partitions.file.of(last.id)) }];
        start = partitions.file.of(last.id).end;
      } else {
        yield isCut ? files.slice(0, -1) : files;
        if (!isCut) return;
        start = partitions.file.of(last.id).start;
      }
    }
  }

  private async isUnused(file: FileRows, uses: FileUses): Promise<boolean> {
    const record = fileIn(file);
    if (!record) return false;
    if (record.useTime === 0 && confirmedTime(this.context) - record.createTime < unsentFor) return false;
    for (const { key } of rowsOf(file, 'u')) {
      const user = String(decodeKey(key)[3]);
      const isConversation = isId(user) || isGroupId(user);
      if (isConversation && (await uses.mayHave(user, file.id))) return false;
      if (await this.attachments.isKept(user, file.id)) return false;
      if (await isPicture(this.context.store, user, file.id)) return false;
    }
    return true;
  }

  private async delete(file: FileRows): Promise<boolean> {
    const { id } = file;
    const record = fileIn(file);
    const [row] = rowsOf(file, 'i');
    if (!record || !row) return false;
    const { store } = this.context;
    // Fails if somebody is about to send the file again, or goes on with its upload.
    const checks = [{ key: row.key, revision: row.revision }];
    const writes = [{ type: 'deleteRange' as const, ...partitions.file.of(id) }];
    if (!applied(await store.commit({ reserve: true, checks, writes }))) return false;
    await this.space.free(record.ownerId, id);
    // What can't be deleted now is found by each node's reconciler.
    const names = rowsOf(file, 'p').map(({ value }) => tables.piece.decode(value).name);
    await this.contents.remove(names).catch(() => undefined);
    return true;
  }
}

function byFile(rows: readonly Entry[]): FileRows[] {
  const files = new Map<string, Entry[]>();
  for (const row of rows) {
    const id = String(decodeKey(row.key)[1]);
    const known = files.get(id);
    if (known) known.push(row);
    else files.set(id, [row]);
  }
  return [...files].map(([id, own]) => ({ id, rows: own }));
}

function rowsOf({ rows }: FileRows, kind: 'i' | 'p' | 'u'): readonly Entry[] {
  return rows.filter(({ key }) => decodeKey(key)[2] === kind);
}

function fileIn(file: FileRows) {
  const [row] = rowsOf(file, 'i');
  return row && tables.file.decode(row.value);
}
