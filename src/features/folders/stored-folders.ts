import { maxFolderName } from '../../model/folder.js';
import type { Folder } from '../../model/folder.js';
import type { Key, Store } from '../../storage/kv/store.js';
import { isVisible } from '../../chat/people/profile-text.js';
import type { FolderEntryRecord, FolderRecord } from './tables.js';
import { folderTables } from './tables.js';

export type StoredFolder = Folder & FolderRecord;
type Row = { readonly key: Key; readonly value: Uint8Array };

/** A person's folders in their order, and the revision of their head, from one snapshot. */
export async function readFolders(
  store: Pick<Store, 'read'>,
  accountId: string,
): Promise<{ readonly folders: readonly StoredFolder[]; readonly revision: number | null }> {
  const { results } = await store.read([
    { key: folderTables.head.key(accountId) },
    folderTables.folder.range(accountId),
    folderTables.entry.range(accountId),
  ]);
  const [[head] = [], rows = [], entryRows = []] = results;
  const entries = entryRows.map(({ value }) => folderTables.entry.decode(value));
  const folders = rows.map(({ value }) => {
    const folder = folderTables.folder.decode(value);
    const own = entries.filter(({ folderId }) => folderId === folder.id);
    return { ...folder, conversationIds: own.map(({ conversationId }) => conversationId) };
  });
  return { folders: folders.sort((a, b) => a.order - b.order), revision: head?.revision ?? null };
}

export function folderRow(accountId: string, { id, name, collapsed, order }: FolderRecord): Row {
  return {
    key: folderTables.folder.key(accountId, id),
    value: folderTables.folder.encode({ id, name, collapsed, order }),
  };
}

export function folderEntryRow(accountId: string, entry: FolderEntryRecord): Row {
  return {
    key: folderTables.entry.key(accountId, entry.folderId, entry.conversationId),
    value: folderTables.entry.encode(entry),
  };
}

export function isFolderName(name: string): boolean {
  return (
    Array.from(name).length <= maxFolderName &&
    name.isWellFormed() &&
    !/[\p{Cc}\u2028\u2029]/u.test(name) &&
    isVisible(name)
  );
}
