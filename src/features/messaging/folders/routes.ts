import { FolderService } from '../../../api/holdfast/v1/folder_pb.js';
import { session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { FolderStore } from './folder-store.js';

const { method } = FolderService;

export const folderRoutes: Routes<{ readonly folders: FolderStore }> = [
  unary(method.listFolders, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const folders = await call.chat.folders.list(caller);
    return {
      folders: folders.map((folder) => ({ ...folder, conversationIds: [...folder.conversationIds] })),
    };
  }),

  unary(method.createFolder, 'change', session, async (call, request, caller) => {
    return { folderId: await call.chat.folders.create(caller, request.name) };
  }),

  unary(method.updateFolder, 'change', session, async (call, request, caller) => {
    await call.chat.folders.update(caller, request.folderId, request);
    return {};
  }),

  unary(method.deleteFolder, 'change', session, async (call, request, caller) => {
    await call.chat.folders.delete(caller, request.folderId);
    return {};
  }),

  unary(method.setFolder, 'change', session, async (call, request, caller) => {
    await call.chat.folders.set(caller, request.conversationId, request.folderId);
    return {};
  }),
];
