import type { Core } from '../../../chat/chat-host.js';
import {
  folderNamed,
  maxFolderEntries,
  maxFolders,
  type Folder,
  type FolderUpdate,
} from '../../../model/folder.js';
import { checkConversationId, isGroupId } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { decodeGroupAccess } from '../../../chat/membership/access.js';
import { transactAs } from '../../../chat/people/account-lookup.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import { folderReasons } from './reasons.js';
import { folderTables } from './tables.js';
import { isFolderName, readFolders, type StoredFolder } from './stored-folders.js';

const prunedPerCommit = 200;

/** A person's folders. Each change is built on the newest state and checks the head, so concurrent ones all survive. */
export class FolderStore {
  constructor(private readonly core: Pick<Core, 'context' | 'accesses'>) {}

  async list({ accountId }: Caller): Promise<readonly Folder[]> {
    const { folders } = await readFolders(this.core.context.store, accountId);
    const former = new Set(await this.formerGroups(accountId, folders));
    return folders.map(({ id, name, collapsed, conversationIds }) => ({
      id,
      name,
      collapsed,
      conversationIds: conversationIds.filter((one) => !former.has(one)),
    }));
  }

  /** Returns the id, which is that of an existing folder if one has the name. */
  async create({ accountId }: Caller, typedName: string): Promise<string> {
    const name = validName(typedName);
    return this.change(accountId, (tx, folders) => {
      const known = folderNamed(folders, name);
      if (known) return known.id;
      if (folders.length >= maxFolders) throw new ChatError(folderReasons.FOLDERS_FULL);
      const id = Buffer.from(this.core.context.random(16)).toString('base64url');
      const order = (folders.at(-1)?.order ?? -1) + 1;
      tx.put(folderTables.folder.at(accountId, id), { id, name, collapsed: false, order });
      this.putHead(tx, accountId);
      return id;
    });
  }

  async update({ accountId }: Caller, folderId: string, update: FolderUpdate): Promise<void> {
    await this.change(accountId, (tx, folders) => {
      const folder = requireFolder(folders, folderId);
      const others = folders.filter((one) => one !== folder);
      const { collapsed = folder.collapsed, beforeId = folderId } = update;
      const name = validName(update.name ?? folder.name);
      if (folderNamed(others, name)) throw new ChatError(folderReasons.FOLDER_NAME_TAKEN);
      const at =
        beforeId === folderId
          ? folders.indexOf(folder)
          : beforeId === ''
            ? others.length
            : others.indexOf(requireFolder(others, beforeId));
      others.splice(at, 0, { ...folder, name, collapsed });
      for (const [order, one] of others.entries())
        if (one.id === folderId || one.order !== order)
          tx.put(folderTables.folder.at(accountId, one.id), { ...one, order });
      this.putHead(tx, accountId);
    });
  }

  async delete({ accountId }: Caller, folderId: string): Promise<void> {
    await this.change(accountId, (tx, folders) => {
      if (!folders.some(({ id }) => id === folderId)) return;
      tx.delete(folderTables.folder.at(accountId, folderId));
      tx.delete(folderTables.entry.range(accountId, folderId));
      tx.useReserve();
      this.putHead(tx, accountId);
    });
  }

  /** Moves a conversation into a folder, or with an empty `folderId` out of it. Also forgets former groups. */
  async set(caller: Caller, conversationId: string, folderId: string): Promise<void> {
    const { accountId } = caller;
    checkConversationId(conversationId);
    await this.core.accesses.require(caller, conversationId);
    await this.change(accountId, async (tx, folders) => {
      if (folderId !== '' && requireFolder(folders, folderId).conversationIds.includes(conversationId))
        return;
      const former = await this.formerGroups(accountId, folders);
      const leaving = new Set([conversationId, ...former.slice(0, prunedPerCommit)]);
      const removed = folders.flatMap(({ id, conversationIds }) =>
        conversationIds
          .filter((one) => leaving.has(one))
          .map((one) => folderTables.entry.at(accountId, id, one)),
      );
      if (folderId === '' && removed.length === 0) return;
      for (const entry of removed) tx.delete(entry);
      if (folderId === '') tx.useReserve();
      else {
        const count = folders.flatMap(({ conversationIds }) => conversationIds).length;
        if (count - removed.length >= maxFolderEntries) throw new ChatError(folderReasons.FOLDERS_FULL);
        tx.put(folderTables.entry.at(accountId, folderId, conversationId), { folderId, conversationId });
      }
      this.putHead(tx, accountId);
    });
  }

  /** The groups in these folders that the person is no longer in. */
  private async formerGroups(accountId: string, folders: readonly Folder[]): Promise<readonly string[]> {
    const ids = folders.flatMap(({ conversationIds }) => conversationIds.filter(isGroupId));
    const rows = await read(
      this.core.context.store,
      await this.core.accesses.queriesOfGroups(accountId, ids),
    );
    return ids.filter((id, i) => !decodeGroupAccess(accountId, id, rows[i]?.[0], rows[i]?.[1]));
  }

  private async change<T>(
    accountId: string,
    work: (tx: Transaction, folders: readonly StoredFolder[]) => T | Promise<T>,
  ): Promise<T> {
    const { store } = this.core.context;
    return transactAs(store, accountId, async (tx) => {
      const { folders, head } = await readFolders(store, accountId);
      tx.check(folderTables.head.at(accountId), head);
      return work(tx, folders);
    });
  }

  private putHead(tx: Transaction, accountId: string): void {
    tx.put(folderTables.head.at(accountId), { changeTime: this.core.context.now() });
  }
}

function requireFolder(folders: readonly StoredFolder[], folderId: string): StoredFolder {
  const folder = folders.find(({ id }) => id === folderId);
  if (!folder) throw new ChatError(folderReasons.FOLDER_NOT_FOUND);
  return folder;
}

function validName(typed: string): string {
  const name = typed.trim();
  if (!isFolderName(name)) throw new ChatError(folderReasons.FOLDER_NAME_INVALID);
  return name;
}
