import { z } from 'zod';
import { accountField } from '../../../export-format/export-part.js';
import { isFolderName } from './stored-folders.js';
import { folderNamed, maxFolderEntries, maxFolders } from '../../../model/folder.js';
import { conversationId, id } from '../../../export-format/line-fields.js';
import { folderTables } from './tables.js';

const folder = z.strictObject({
  id,
  name: z.string().refine(isFolderName),
  collapsed: z.boolean(),
  conversation_ids: z.array(conversationId),
});

/** In their order. */
const folders = z
  .array(folder)
  .min(1)
  .max(maxFolders)
  .refine((all) => {
    const entries = all.flatMap((one) => one.conversation_ids);
    return (
      entries.length <= maxFolderEntries &&
      new Set(entries).size === entries.length &&
      new Set(all.map((one) => one.id)).size === all.length &&
      all.every((one) => folderNamed(all, one.name) === one)
    );
  }, 'repeats a folder or a conversation, or has too many');

export const foldersField = accountField({
  name: 'folders',
  position: 110,
  schema: folders,
  tables: [folderTables.folder, folderTables.entry],
  toField(rows) {
    const entries = rows.all(folderTables.entry).map(({ record }) => record);
    const all = rows.all(folderTables.folder).map(({ record }) => record);
    if (all.length === 0) return undefined;
    return all
      .sort((one, other) => one.order - other.order)
      .map(({ id, name, collapsed }) => ({
        id,
        name,
        collapsed,
        conversation_ids: entries
          .filter(({ folderId }) => folderId === id)
          .map((entry) => entry.conversationId),
      }));
  },
  toRows: (all, account) =>
    all.flatMap(({ id, name, collapsed, conversation_ids: conversationIds }, order) => [
      folderTables.folder.at(account.id, id).with({ id, name, collapsed, order }),
      ...conversationIds.map((conversationId) =>
        folderTables.entry.at(account.id, id, conversationId).with({ folderId: id, conversationId }),
      ),
    ]),
});
