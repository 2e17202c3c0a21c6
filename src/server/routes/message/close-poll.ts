import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const closePoll = unary(MessageService.method.closePoll, 'change', async (call, request) => {
  const caller = await authenticate(call, { current: false });
  call.limits.send(caller, 0);
  const poll = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
  return { message: encodeMessage(await call.chat.changes.closePoll(caller, poll)) };
});
