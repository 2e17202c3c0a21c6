import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireRunningNode } from '../../auth/require-node.js';
import { ForwardingHandler } from '../../forwarding/forwarding-handler.js';
import { duplex } from '../../rpc/route.js';

export const commit = duplex(NodeService.method.commit, async (call, answer) => {
  const { commitSecret } = await requireRunningNode(call);
  const { forwardingTarget } = call.cluster;
  if (!forwardingTarget) throw new ChatError('STORE_UNAVAILABLE');
  return new ForwardingHandler(forwardingTarget, commitSecret, answer);
});
