import { JoinService } from '../../../api/holdfast/internal/v1/join_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { unary } from '../../rpc/route.js';

export const reissue = unary(JoinService.method.reissue, 'read', async ({ cluster, address }, request) => {
  cluster.joining?.limit(address);
  const credentials = await cluster.pki?.reissue(request.nodeId, request.certificate);
  if (!credentials) throw new ChatError('STORE_UNAVAILABLE');
  return credentials;
});
