import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const vote = unary(MessageService.method.vote, 'change', async (call, request) => {
  const caller = await authenticate(call, { current: false });
  const { conversationId, optionId, remove } = request;
  // A vote counts as a short message.
  call.limits.send(caller, 0);
  await call.chat.changes.vote(caller, { conversationId, seq: decodeSeq(request.seq), optionId, remove });
  return {};
});
