import { maxFiles } from '../../model/file-name.js';
import type { ChatContext } from '../context/chat-context.js';
import { ownsFile, type Uploader } from '../context/reach.js';
import { isId } from '../context/ids.js';
import type { FileInfo } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { transact } from '../store-access/transaction.js';
import { toAttached, type AttachedFile } from '../tables/attached-file.js';
import type { FileRecord } from '../tables/file-tables.js';
import { tables } from '../tables/tables.js';

/** Stands for a person's picture and other own files where a file is said to be used. */
export function ownPicture(accountId: string): string {
  return `@${accountId}`;
}

/** The reverse of `ownPicture`. Undefined for other uses. */
export function accountOfUse(user: string): string | undefined {
  return user.startsWith('@') ? user.slice(1) : undefined;
}

/** Whether a feature's row keeps a file outside of messages. `user`: as it was passed to `Attachments`. */
export type FileKeeper = (user: string, fileId: string) => Promise<boolean>;

/**
 * Connects files with conversations. This happens before the message is written, so that a file is never
 * deleted while a message has it.
 */
export class Attachments {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly keepers: () => readonly FileKeeper[],
  ) {}

  /** Whether any feature keeps the file for this user. */
  async isKept(user: string, fileId: string): Promise<boolean> {
    for (const keeps of this.keepers()) if (await keeps(user, fileId)) return true;
    return false;
  }

  /** For a person's own uploads, and files that are kept for the person. Throws FILES_TOO_MANY, FILE_NOT_FOUND or FILE_INCOMPLETE. */
  async attach(
    owner: Uploader,
    conversationId: string,
    fileIds: readonly string[],
  ): Promise<readonly AttachedFile[]> {
    const wanted = [...new Set(fileIds)];
    if (wanted.length > maxFiles) throw new ChatError('FILES_TOO_MANY');
    return Promise.all(
      wanted.map(async (id) =>
        this.use(
          id,
          conversationId,
          async (file) => ownsFile(owner, file) || this.isKept(ownPicture(owner.accountId), id),
        ),
      ),
    );
  }

  /**
   * For the owner of a picture that will be shown for a person or a group. `user`: `ownPicture` of the account, or the
   * group's id. Throws FILE_NOT_FOUND, FILE_INCOMPLETE or PREVIEW_NOT_FOUND.
   */
  async attachPicture(owner: Uploader, user: string, fileId: string): Promise<void> {
    await this.use(fileId, user, (file) => {
      if (!ownsFile(owner, file)) return false;
      if (file.state === 'complete' && !file.preview) throw new ChatError('PREVIEW_NOT_FOUND');
      return true;
    });
  }

  /** For somebody who can read these files, and forwards them or keeps them. Throws FILE_NOT_FOUND. */
  async share(conversationId: string, files: readonly FileInfo[]): Promise<readonly AttachedFile[]> {
    return Promise.all(files.map(async ({ id }) => this.use(id, conversationId, () => true)));
  }

  private async use(
    id: string,
    conversationId: string,
    mayUse: (record: FileRecord) => boolean | Promise<boolean>,
  ): Promise<AttachedFile> {
    const { store, now } = this.context;
    if (!isId(id)) throw new ChatError('FILE_NOT_FOUND');
    return transact(store, async (tx) => {
      const file = await tx.readRow(tables.file.at(id));
      if (!file || !(await mayUse(file.record))) throw new ChatError('FILE_NOT_FOUND');
      if (file.record.state !== 'complete') throw new ChatError('FILE_INCOMPLETE');
      const time = now();
      // Shows the collector that the file is in use, even before the message is written.
      tx.put(file, { ...file.record, useTime: Math.max(time, file.record.useTime) });
      tx.put(tables.fileUse.at(id, conversationId), { time });
      return toAttached(id, file.record);
    });
  }
}
