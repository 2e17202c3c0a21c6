import type { Attachments } from '../../../chat/attachments/attachments.js';
import type { BlobStore } from '../../../storage/blobs/blob-store.js';
import { limits } from '../../../storage/kv/limits.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { isGroupId, isId } from '../../../chat/context/ids.js';
import { readPages } from '../../../chat/store-access/read-pages.js';
import { partitions } from '../../../chat/tables/partitions.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { hour } from '../../../platform/time/durations.js';
import type { Store } from '../../../storage/kv/store.js';
import type { FileQuota } from './file-quota.js';
import { FileUses } from './file-uses.js';
import { isPicture } from './shown-pictures.js';
import { deleteFile } from './stored-file.js';

/** How long an upload can take, and a complete file can wait for its message. */
const unsentFor = 24 * hour;
/**
 * A file has to be unused for this long, without a change of its record, before it is deleted: longer than sending a
 * message with it can take. Measured since this node has first seen it, so wrong clocks do no harm.
 */
const unusedFor = hour;

/** All rows of one file. */
type FileRows = {
  readonly id: string;
  readonly row: RowOf<typeof tables.file>;
  readonly chunks: RowOf<typeof tables.piece>[];
  readonly users: string[];
};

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
    private readonly space: Pick<FileQuota, 'unsettle' | 'free'>,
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
    for await (const file of allFiles(this.context.store)) {
      if (this.closed) break;
      if (!(await this.isUnused(file, uses))) continue;
      const { revision } = file.row;
      const before = this.seen.get(file.id);
      const since = before?.revision === revision ? before.since : now;
      if (now - since < unusedFor) found.set(file.id, { revision, since });
      else if (await this.delete(file)) deleted += 1;
    }
    this.seen = found;
    if (deleted > 0)
      this.context.logger.info({ files: deleted }, 'deleted files that are not attached to any message');
    return deleted;
  }

  private async isUnused({ id, row: { record }, users }: FileRows, uses: FileUses): Promise<boolean> {
    if (record.useTime === 0 && confirmedTime(this.context) - record.createTime < unsentFor) return false;
    for (const user of users) {
      const isConversation = isId(user) || isGroupId(user);
      if (isConversation && (await uses.mayHave(user, id))) return false;
      if (await this.attachments.isKept(user, id)) return false;
      if (await isPicture(this.context.store, user, id)) return false;
    }
    return true;
  }

  private async delete({ id, row, chunks }: FileRows): Promise<boolean> {
    if (row.record.useTime > 0) await this.space.unsettle({ id, record: row.record });
    if (!(await deleteFile(this.context.store, id, row))) return false;
    await this.space.free(row.record.ownerId, id);
    // What can't be deleted now is found by each node's reconciler.
    await this.contents.remove(chunks.map(({ record }) => record.name)).catch(() => undefined);
    return true;
  }
}

/**
 * A file's own row comes first, and its other rows may be from a later snapshot. That is safe, because each new use
 * rewrites the file's row, which the deletion checks.
 */
async function* allFiles(store: Store): AsyncGenerator<FileRows, undefined> {
  let file: FileRows | undefined;
  for await (const { entries } of readPages(store, partitions.file.all(), limits.readEntries)) {
    for (const entry of entries) {
      if (tables.file.has(entry.key)) {
        if (file) yield file;
        const row = tables.file.row(entry);
        file = { id: row.parts[0], row, chunks: [], users: [] };
      } else if (tables.piece.has(entry.key)) {
        const chunk = tables.piece.row(entry);
        if (chunk.parts[0] === file?.id) file.chunks.push(chunk);
      } else if (tables.fileUse.has(entry.key)) {
        const [id, user] = tables.fileUse.partsOf(entry.key);
        if (id === file?.id) file.users.push(user);
      }
    }
  }
  if (file) yield file;
}
