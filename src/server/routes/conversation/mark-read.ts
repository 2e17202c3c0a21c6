import { ConversationService } from '../../../api/holdfast/v1/conversation_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const markRead = unary(ConversationService.method.markRead, 'change', async (call, request) => {
  const caller = await authenticate(call);
  const { conversationId, threads, markVersion } = request;
  const seq = decodeSeq(request.seq);
  const readSeq = await call.chat.conversations.markRead(caller, {
    conversationId,
    seq,
    threads,
    markVersion,
  });
  return { readSeq: BigInt(readSeq) };
});
