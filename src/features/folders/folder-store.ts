import { folderNamed, maxFolderEntries, maxFolders } from '../../model/folder.js';
import type { Folder, FolderUpdate } from '../../model/folder.js';
import type { Write } from '../../storage/kv/store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { checkConversationId, isGroupId } from '../../chat/context/ids.js';
import type { Caller } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { decodeGroupAccess } from '../../chat/membership/access.js';
import type { Accesses } from '../../chat/membership/access.js';
import { callerProfile, profileCheck } from '../../chat/people/account-lookup.js';
import { applied, optimistically } from '../../chat/store-access/optimistic.js';
import { readAll } from '../../chat/store-access/read-all.js';
import { firstSchemaWith, requireSchema } from '../../chat/store-access/schema.js';
import { folderReasons } from './reasons.js';
import { folderTables } from './tables.js';
import { folderEntryRow, folderRow, isFolderName, readFolders } from './stored-folders.js';
import type { StoredFolder } from './stored-folders.js';

const prunedPerCommit = 200;

export type Folders = Pick<FolderStore, 'list' | 'create' | 'update' | 'delete' | 'set'>;

/** A person's folders. Each change is built on the newest state and checks the head, so concurrent ones all survive. */
export class FolderStore {
  constructor(
    private readonly context: ChatContext,
    private readonly accesses: Accesses,
  ) {}

  async list({ accountId }: Caller): Promise<readonly Folder[]> {
    const { folders } = await readFolders(this.context.store, accountId);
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
    let id = '';
    await this.change(accountId, (folders) => {
      const known = folderNamed(folders, name);
      id = known?.id ?? Buffer.from(this.context.random(16)).toString('base64url');
      if (known) return [];
      if (folders.length >= maxFolders) throw new ChatError(folderReasons.FOLDERS_FULL);
      const order = (folders.at(-1)?.order ?? -1) + 1;
      return [{ type: 'put', ...folderRow(accountId, { id, name, collapsed: false, order }) }];
    });
    return id;
  }

  async update({ accountId }: Caller, folderId: string, update: FolderUpdate): Promise<void> {
    await this.change(accountId, (folders) => {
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
      return others.flatMap((one, order): Write[] =>
        one.id === folderId || one.order !== order
          ? [{ type: 'put', ...folderRow(accountId, { ...one, order }) }]
          : [],
      );
    });
  }

  async delete({ accountId }: Caller, folderId: string): Promise<void> {
    await this.change(accountId, (folders) => {
      if (!folders.some(({ id }) => id === folderId)) return [];
      return [
        { type: 'delete', key: folderTables.folder.key(accountId, folderId) },
        { type: 'deleteRange', ...folderTables.entry.range(accountId, folderId) },
      ];
    });
  }

  /** Moves a conversation into a folder, or with an empty `folderId` out of it. Also forgets former groups. */
  async set(caller: Caller, conversationId: string, folderId: string): Promise<void> {
    const { accountId } = caller;
    checkConversationId(conversationId);
    await this.accesses.require(caller, conversationId);
    await this.change(accountId, async (folders) => {
      if (folderId !== '' && requireFolder(folders, folderId).conversationIds.includes(conversationId))
        return [];
      const former = await this.formerGroups(accountId, folders);
      const leaving = new Set([conversationId, ...former.slice(0, prunedPerCommit)]);
      const writes = folders.flatMap(({ id, conversationIds }) =>
        conversationIds
          .filter((one) => leaving.has(one))
          .map((one): Write => ({ type: 'delete', key: folderTables.entry.key(accountId, id, one) })),
      );
      if (folderId === '') return writes;
      const count = folders.flatMap(({ conversationIds }) => conversationIds).length;
      if (count - writes.length >= maxFolderEntries) throw new ChatError(folderReasons.FOLDERS_FULL);
      writes.push({ type: 'put', ...folderEntryRow(accountId, { folderId, conversationId }) });
      return writes;
    });
  }

  /** The groups in these folders that the person is no longer in. */
  private async formerGroups(accountId: string, folders: readonly Folder[]): Promise<readonly string[]> {
    const ids = folders.flatMap(({ conversationIds }) => conversationIds.filter(isGroupId));
    const results = await readAll(this.context.store, await this.accesses.requestsOfGroups(accountId, ids));
    return ids.filter(
      (id, i) => !decodeGroupAccess(accountId, id, results[2 * i]?.[0], results[2 * i + 1]?.[0]),
    );
  }

  private async change(
    accountId: string,
    build: (folders: readonly StoredFolder[]) => Write[] | Promise<Write[]>,
  ): Promise<void> {
    const { store } = this.context;
    await requireSchema(store, firstSchemaWith.folders);
    await optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      const { folders, revision } = await readFolders(store, accountId);
      const writes = await build(folders);
      if (writes.length === 0) return true;
      const key = folderTables.head.key(accountId);
      const value = folderTables.head.encode({ changeTime: this.context.now() });
      return applied(
        await store.commit({
          reserve: writes.every(({ type }) => type !== 'put'),
          checks: [profileCheck(accountId, profile), { key, revision }],
          writes: [...writes, { type: 'put', key, value }],
        }),
      );
    });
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
