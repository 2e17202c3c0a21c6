import { FolderService } from '../../../api/holdfast/v1/folder_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const updateFolder = unary(FolderService.method.updateFolder, 'change', async (call, request) => {
  const caller = await authenticate(call);
  await call.chat.folders.update(caller, request.folderId, request);
  return {};
});
