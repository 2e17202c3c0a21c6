import { FolderService } from '../../../api/holdfast/v1/folder_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const setFolder = unary(FolderService.method.setFolder, 'change', async (call, request) => {
  const caller = await authenticate(call);
  await call.chat.folders.set(caller, request.conversationId, request.folderId);
  return {};
});
