import { maxFolderName, type Folder } from '../../../model/folder.js';
import type { Store } from '../../../storage/kv/store.js';
import { isVisible } from '../../../chat/people/profile-text.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { folderTables, type FolderRecord } from './tables.js';

export type StoredFolder = Folder & FolderRecord;

/** A person's folders in their order, and their head, from one snapshot. */
export async function readFolders(
  store: Pick<Store, 'read'>,
  accountId: string,
): Promise<{
  readonly folders: readonly StoredFolder[];
  readonly head: RowOf<typeof folderTables.head> | undefined;
}> {
  const [head, rows, entries] = await read(store, [
    folderTables.head.at(accountId),
    folderTables.folder.range(accountId),
    folderTables.entry.range(accountId),
  ]);
  const folders = rows.map(({ record: folder }) => {
    const own = entries.filter(({ record }) => record.folderId === folder.id);
    return { ...folder, conversationIds: own.map(({ record }) => record.conversationId) };
  });
  return { folders: folders.sort((a, b) => a.order - b.order), head };
}

export function isFolderName(name: string): boolean {
  return (
    Array.from(name).length <= maxFolderName &&
    name.isWellFormed() &&
    !/[\p{Cc}\u2028\u2029]/u.test(name) &&
    isVisible(name)
  );
}
