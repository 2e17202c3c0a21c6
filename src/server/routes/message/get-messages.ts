import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const getMessages = unary(MessageService.method.getMessages, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const { conversationId, seqs } = request;
  const messages = await call.limits.page(caller.accountId, () =>
    call.chat.changes.get(caller, { conversationId, seqs: seqs.map(decodeSeq) }),
  );
  return { messages: messages.map(abridgerFor(caller, messages)).map(encodeMessage) };
});
