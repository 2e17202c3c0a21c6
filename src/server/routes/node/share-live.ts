import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import { requireRunningNode } from '../../auth/require-node.js';
import { unary } from '../../rpc/route.js';

export const shareLive = unary(NodeService.method.shareLive, 'read', async (call, request) => {
  await requireRunningNode(call);
  const typing = request.typing.map(({ conversationId, accountId, username, threadSeq }) => ({
    ...{ conversationId, accountId, username },
    ...(threadSeq > 0n && { threadSeq: Number(threadSeq) }),
  }));
  const calls = request.calls.map(({ conversationId, accountId, username, toAccountId, content }) => ({
    ...{ conversationId, accountId, username, toAccountId, content },
  }));
  call.chat.live.receive({ present: request.present, typing, calls });
  return {};
});
