import { FolderService } from '../../../api/holdfast/v1/folder_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const createFolder = unary(FolderService.method.createFolder, 'change', async (call, request) => {
  const caller = await authenticate(call);
  return { folderId: await call.chat.folders.create(caller, request.name) };
});
