import type { Store } from '../../../storage/kv/store.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import type { OldUpload } from '../../../chat/packs/upload-merges.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { transact, type Transaction } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { fileReasons } from './reasons.js';
import { quotaTables } from './tables.js';

/**
 * Counts the space that a person's files take, in the person's own partition. The row of a file is written
 * before the file and removed after it, so the sum is never too low. The row makes sure that a file is subtracted only
 * once. A packed file therefore needs none until it is deleted.
 */
export class FileQuota {
  constructor(
    private readonly store: Store,
    /** Maximum for one person, in bytes. */
    private readonly most: number,
  ) {}

  /** Reserves space for a file. Idempotent. Throws FILE_SPACE_USED, or what `profileOf` throws: SESSION_ENDED. */
  async take(accountId: string, fileId: string, size: number, profileOf = callerProfile): Promise<void> {
    const takeIfFits = async (): Promise<boolean> =>
      transact(this.store, async (tx) => {
        tx.check(tables.profile.at(accountId), await profileOf(this.store, accountId));
        const { row, sum } = await readSpace(tx, accountId, fileId);
        if (row) return true;
        if (sum.bytes + size > this.most) return false;
        tx.put(quotaTables.file.at(accountId, fileId), { size });
        tx.put(quotaTables.sum.at(accountId), { files: sum.files + 1, bytes: sum.bytes + size });
        tx.useReserve();
        return true;
      });
    if (await takeIfFits()) return;
    // Interrupted calls may have left rows of files that do not exist.
    if (!(await this.recount(accountId)) || !(await takeIfFits()))
      throw new ChatError(fileReasons.FILE_SPACE_USED);
  }

  /** Releases the space of a file. Idempotent, and does nothing for deleted accounts. */
  async free(accountId: string, fileId: string): Promise<void> {
    await transact(this.store, async (tx) => {
      const { row, sum } = await readSpace(tx, accountId, fileId);
      if (!row) return;
      tx.delete(row);
      const bytes = Math.max(0, sum.bytes - row.record.size);
      // Without files, the account is being deleted.
      if (sum.files > 0) tx.put(quotaTables.sum.at(accountId), { files: sum.files - 1, bytes });
      tx.useReserve();
    });
  }

  /** Removes the rows of files that are about to be packed. Idempotent. */
  async settle(uploads: readonly OldUpload[]): Promise<void> {
    const owners = [...new Set(uploads.map(({ record }) => record.ownerId))];
    const settleOne = async (tx: Transaction, accountId: string): Promise<void> => {
      const own = uploads.filter(({ record }) => record.ownerId === accountId);
      const [sum, rows] = await tx.read([
        quotaTables.sum.at(accountId),
        own.map(({ id }) => quotaTables.file.at(accountId, id)),
      ]);
      let change = 0;
      for (const [i, { record }] of own.entries()) {
        const row = rows[i];
        if (!row || row.record.leaving) continue;
        tx.delete(row);
        // The row has the announced size. Only the stored one, without private details, is known later.
        change += record.size - row.record.size;
      }
      if (sum && change !== 0) tx.put(sum, { ...sum.record, bytes: sum.record.bytes + change });
      tx.useReserve();
    };
    for (const accountId of owners) await transact(this.store, async (tx) => settleOne(tx, accountId));
  }

  /** Gives a file its row back, so that `free` finds it. Call this before deleting a file that was sent. */
  async unsettle({ id, record: { ownerId, size } }: OldUpload): Promise<void> {
    await transact(this.store, async (tx) => {
      const { row, sum } = await readSpace(tx, ownerId, id);
      // The file is read last. If another node deletes and frees it after that, the sum changes and the commit fails.
      if (sum.files === 0 || row?.record.leaving || !(await readRow(this.store, tables.file.at(id)))) return;
      tx.put(quotaTables.file.at(ownerId, id), { size: row?.record.size ?? size, leaving: true });
      tx.useReserve();
    });
  }

  /** The files of a person that have a row. `file` undefined: it does not exist. */
  async files(
    accountId: string,
  ): Promise<readonly { readonly id: string; readonly file: RowOf<typeof tables.file> | undefined }[]> {
    const ids = (await readRows(this.store, quotaTables.file.range(accountId))).map(
      ({ parts: [, id] }) => id,
    );
    const files = await read(
      this.store,
      ids.map((id) => tables.file.at(id)),
    );
    return ids.map((id, i) => ({ id, file: files[i] }));
  }

  /** Releases the space of files that do not exist. Returns whether there were any. */
  private async recount(accountId: string): Promise<boolean> {
    const gone = (await this.files(accountId)).filter(({ file }) => !file);
    for (const { id } of gone) await this.free(accountId, id);
    return gone.length > 0;
  }
}

async function readSpace(tx: Transaction, accountId: string, fileId: string) {
  const row = await tx.readRow(quotaTables.file.at(accountId, fileId));
  const sum = await tx.readRow(quotaTables.sum.at(accountId));
  return { row, sum: sum?.record ?? { files: 0, bytes: 0 } };
}
