import { FolderService } from '../../../api/holdfast/v1/folder_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const listFolders = unary(FolderService.method.listFolders, 'read', async (call) => {
  const caller = await authenticate(call);
  const folders = await call.chat.folders.list(caller);
  return { folders: folders.map((folder) => ({ ...folder, conversationIds: [...folder.conversationIds] })) };
});
