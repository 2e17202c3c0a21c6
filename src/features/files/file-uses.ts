import { BlobError } from '../../storage/blobs/blob-store.js';
import { limits } from '../../storage/kv/limits.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { read, readRowPages } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';

/**
 * Tells one round of the collector which files messages have. Files come in the order of their random ids, so a lookup for
 * each would open a pack for each. Instead, each conversation's list is read once, and cached with 8 bytes for a file.
 */
export class FileUses {
  /** Sorted fingerprints, by conversation. */
  private readonly lists = new Map<string, Float64Array>();
  private readonly unreadable = new Set<string>();

  constructor(private readonly context: Pick<ChatContext, 'store' | 'logger'>) {}

  /** False only if a read during the call has found no message with the file. Throws StoreError. */
  async mayHave(conversationId: string, fileId: string): Promise<boolean> {
    if (this.unreadable.has(conversationId)) return true;
    const { store, logger } = this.context;
    try {
      const list = this.lists.get(conversationId) ?? (await this.readList(conversationId));
      if (includes(list, fingerprintOf(fileId))) return true;
      const [messages] = await read(store, [tables.messageOfFile.range(conversationId, fileId).first(1)]);
      return messages.length > 0;
    } catch (err) {
      // A missing pack must hold up neither the other conversations nor retention, which runs afterwards.
      if (!(err instanceof StoreError && (err.code === 'CORRUPT' || err.cause instanceof BlobError)))
        throw err;
      logger.warn(
        { err, conversationId },
        "keeping all of a conversation's files because its messages cannot be read",
      );
      this.unreadable.add(conversationId);
      return true;
    }
  }

  private async readList(conversationId: string): Promise<Float64Array> {
    const fingerprints: number[] = [];
    const range = tables.filesOfMessage.range(conversationId);
    for await (const rows of readRowPages(this.context.store, range, limits.readEntries))
      for (const { record } of rows) fingerprints.push(...record.fileIds.map(fingerprintOf));
    const list = Float64Array.from(fingerprints).sort();
    this.lists.set(conversationId, list);
    return list;
  }
}

/** 48 bits of an id, which is a hash. A collision can only keep a file. */
function fingerprintOf(fileId: string): number {
  return Buffer.from(fileId, 'base64url').readUIntBE(0, 6);
}

function includes(sorted: Float64Array, wanted: number): boolean {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? Infinity) < wanted) low = middle + 1;
    else high = middle;
  }
  return sorted[low] === wanted;
}
