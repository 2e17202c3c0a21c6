import { PersonalService } from '../../../api/holdfast/v1/personal_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const markUnread = unary(PersonalService.method.markUnread, 'change', async (call, request) => {
  const caller = await authenticate(call);
  call.limits.send(caller, 0);
  const seq = decodeSeq(request.fromSeq);
  if (seq > 0) await call.chat.conversations.markUnreadFrom(caller, request.conversationId, seq);
  else await call.chat.conversations.markUnread(caller, request.conversationId);
  return {};
});
