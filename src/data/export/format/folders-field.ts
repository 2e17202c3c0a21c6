import { z } from 'zod';
import { isGroupId, isId } from '../../../chat/context/ids.js';
import { isFolderName, readFolders } from '../../../features/folders/stored-folders.js';
import { folderTables } from '../../../features/folders/tables.js';
import { folderNamed, maxFolderEntries, maxFolders } from '../../../model/folder.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { id } from './line-fields.js';

const folder = z.strictObject({
  id,
  name: z.string().refine(isFolderName),
  collapsed: z.boolean(),
  conversation_ids: z.array(z.string().refine((text) => isId(text) || isGroupId(text))),
});

/** Since version 6: an account's folders, in their order. */
export const foldersField = z
  .array(folder)
  .min(1)
  .max(maxFolders)
  .refine((folders) => {
    const entries = folders.flatMap((one) => one.conversation_ids);
    return (
      entries.length <= maxFolderEntries &&
      new Set(entries).size === entries.length &&
      new Set(folders.map((one) => one.id)).size === folders.length &&
      folders.every((one) => folderNamed(folders, one.name) === one)
    );
  }, 'repeats a folder or a conversation, or has too many');

type FoldersField = z.infer<typeof foldersField>;

export async function exportFolders(
  reader: MomentReader,
  accountId: string,
): Promise<{ folders?: FoldersField }> {
  const folders = (await readFolders(reader, accountId)).folders.map((one) => ({
    id: one.id,
    name: one.name,
    collapsed: one.collapsed,
    conversation_ids: [...one.conversationIds],
  }));
  return folders.length > 0 ? { folders } : {};
}

export function folderRows(accountId: string, folders: FoldersField = []): readonly NewEntry[] {
  return folders.flatMap((one, order) => [
    folderTables.folder.at(accountId, one.id).with({ ...one, order }),
    ...one.conversation_ids.map((conversationId) =>
      folderTables.entry.at(accountId, one.id, conversationId).with({ folderId: one.id, conversationId }),
    ),
  ]);
}
