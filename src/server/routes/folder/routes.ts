import type { Route } from '../../rpc/route.js';
import { createFolder } from './create-folder.js';
import { deleteFolder } from './delete-folder.js';
import { listFolders } from './list-folders.js';
import { setFolder } from './set-folder.js';
import { updateFolder } from './update-folder.js';

/** The methods of FolderService. */
export const folderRoutes: readonly Route[] = [
  createFolder,
  deleteFolder,
  listFolders,
  setFolder,
  updateFolder,
];
