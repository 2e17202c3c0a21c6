import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import { asRefusal } from '../../../chat/files/blob-errors.js';
import { requireRunningNode } from '../../auth/require-node.js';
import { unary } from '../../rpc/route.js';
import { decodeChunk, localChunks } from './local-chunks.js';

export const takePiece = unary(NodeService.method.takePiece, 'long', async (call, request) => {
  await requireRunningNode(call);
  const taking = localChunks(call).take(decodeChunk(request.piece), request.holder);
  await taking.catch((error: unknown) => {
    throw asRefusal(error);
  });
  return {};
});
