import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import type { IndexQuery } from '../../../chat/search/search-index.js';
import { requireRunningNode } from '../../auth/require-node.js';
import { unary } from '../../rpc/route.js';

export const searchIndex = unary(NodeService.method.searchIndex, 'read', async (call, request) => {
  await requireRunningNode(call);
  const answer = await call.chat.askIndex(JSON.parse(request.query) as IndexQuery);
  return { answer: JSON.stringify(answer) };
});
