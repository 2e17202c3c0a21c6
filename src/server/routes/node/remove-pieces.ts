import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import { requireRunningNode } from '../../auth/require-node.js';
import { unary } from '../../rpc/route.js';
import { localChunks } from './local-chunks.js';

export const removePieces = unary(NodeService.method.removePieces, 'long', async (call, request) => {
  await requireRunningNode(call);
  await localChunks(call).removeHere(request.names);
  return {};
});
