import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Check, Store, Write } from '../../storage/kv/store.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { callerProfile, profileCheck } from '../../chat/people/account-lookup.js';
import { tables } from '../../chat/tables/tables.js';
import { applied, optimistically, readRecord } from '../../chat/store-access/optimistic.js';
import { readAll, readRange } from '../../chat/store-access/read-all.js';
import { quotaTables } from './tables.js';

const noFiles = { files: 0, bytes: 0 };

/**
 * Counts the space that a person's files take, in the person's own partition. The row of a file is written
 * before the file and removed after it, so the sum is never too low.
 */
export class FileQuota {
  constructor(
    private readonly store: Store,
    /** Maximum for one person, in bytes. */
    private readonly most: number,
  ) {}

  /** Reserves space for a file. Idempotent. Throws FILE_SPACE_USED, or what `profileOf` throws: SESSION_ENDED. */
  async take(accountId: string, fileId: string, size: number, profileOf = callerProfile): Promise<void> {
    const { store } = this;
    let counted = false;
    await optimistically(async () => {
      const profile = await profileOf(store, accountId);
      const { row, space, revision } = await this.read(accountId, fileId);
      if (row) return true;
      if (space.bytes + size > this.most) {
        // Interrupted calls may have left rows of files that do not exist.
        if (counted || !(await this.recount(accountId))) throw new ChatError('FILE_SPACE_USED');
        counted = true;
        return undefined;
      }
      const sum = { files: space.files + 1, bytes: space.bytes + size };
      return this.commit(
        [profileCheck(accountId, profile), this.check(accountId, revision)],
        [
          put(quotaTables.file.key(accountId, fileId), quotaTables.file.encode({ size })),
          put(quotaTables.sum.key(accountId), quotaTables.sum.encode(sum)),
        ],
      );
    });
  }

  /** Releases the space of a file. Idempotent, and does nothing for deleted accounts. */
  async free(accountId: string, fileId: string): Promise<void> {
    await optimistically(async () => {
      const { row, space, revision } = await this.read(accountId, fileId);
      if (!row) return true;
      const sum = { files: space.files - 1, bytes: space.bytes - row.record.size };
      return this.commit(
        [this.check(accountId, revision)],
        [
          { type: 'delete', key: quotaTables.file.key(accountId, fileId) },
          put(quotaTables.sum.key(accountId), quotaTables.sum.encode(sum)),
        ],
      );
    });
  }

  /** The ids of all files that take space of a person. */
  async files(accountId: string): Promise<readonly string[]> {
    const rows = await readRange(this.store, quotaTables.file.range(accountId));
    return rows.map(({ key }) => String(decodeKey(key)[3]));
  }

  private async read(accountId: string, fileId: string) {
    const row = await readRecord(this.store, quotaTables.file.key(accountId, fileId), quotaTables.file);
    const stored = await readRecord(this.store, quotaTables.sum.key(accountId), quotaTables.sum);
    return { row, space: stored?.record ?? noFiles, revision: stored?.revision ?? null };
  }

  private check(accountId: string, revision: number | null): Check {
    return { key: quotaTables.sum.key(accountId), revision };
  }

  private async commit(checks: readonly Check[], writes: readonly Write[]): Promise<true | undefined> {
    return applied(await this.store.commit({ checks, writes, reserve: true }));
  }

  /** Releases the space of files that do not exist. Returns whether there were any. */
  private async recount(accountId: string): Promise<boolean> {
    const ids = await this.files(accountId);
    const files = await readAll(
      this.store,
      ids.map((id) => ({ key: tables.file.key(id) })),
    );
    const gone = ids.filter((_, i) => !files[i]?.[0]);
    for (const id of gone) await this.free(accountId, id);
    return gone.length > 0;
  }
}

function put(key: Uint8Array, value: Uint8Array): Write {
  return { type: 'put', key, value };
}
