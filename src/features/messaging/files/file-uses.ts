import { FingerprintSet } from '../../../chat/store-access/fingerprint-set.js';
import { BlobError } from '../../../storage/blobs/blob-store.js';
import { limits } from '../../../storage/kv/limits.js';
import { isBadData } from '../../../storage/kv/damaged-value.js';
import { StoreError } from '../../../storage/kv/store-error.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { read, readRowPages } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';

/**
 * Tells one round of the collector which files messages have. Files come in the order of their random ids, so a lookup for
 * each would open a pack for each. Instead, each conversation's list is read once, and cached with 8 bytes for a file.
 */
export class FileUses {
  /** The IDs of files, by conversation. A false match can only keep a file. */
  private readonly lists = new Map<string, FingerprintSet>();
  private readonly unreadable = new Set<string>();

  constructor(private readonly context: Pick<ChatContext, 'store' | 'logger'>) {}

  /** False only if a read during the call has found no message with the file. Throws StoreError. */
  async mayHave(conversationId: string, fileId: string): Promise<boolean> {
    if (this.unreadable.has(conversationId)) return true;
    const { store, logger } = this.context;
    try {
      const list = this.lists.get(conversationId) ?? (await this.readList(conversationId));
      if (list.has(fileId)) return true;
      const [messages] = await read(store, [tables.messageOfFile.range(conversationId, fileId).first(1)]);
      return messages.length > 0;
    } catch (err) {
      // A missing pack must hold up neither the other conversations nor retention, which runs afterwards.
      if (!((err instanceof StoreError && err.cause instanceof BlobError) || isBadData(err))) throw err;
      logger.warn(
        { err, conversationId },
        "keeping all of a conversation's files because its messages cannot be read",
      );
      this.unreadable.add(conversationId);
      return true;
    }
  }

  private async readList(conversationId: string): Promise<FingerprintSet> {
    const list = await FingerprintSet.of(this.fileIds(conversationId));
    this.lists.set(conversationId, list);
    return list;
  }

  private async *fileIds(conversationId: string): AsyncGenerator<string> {
    const range = tables.filesOfMessage.range(conversationId);
    for await (const rows of readRowPages(this.context.store, range, limits.readEntries))
      for (const { record } of rows) yield* record.fileIds;
  }
}
