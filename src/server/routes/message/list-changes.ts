import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeOptionalSeq } from '../../codec/decode.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listChanges = unary(MessageService.method.listChanges, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const { conversationId } = request;
  const after = decodeOptionalSeq(request.after);
  const { messages, next, more } = await call.limits.page(caller.accountId, () =>
    call.chat.changes.list(caller, { conversationId, after }),
  );
  // One commit can change more messages than fit on a page.
  const abridged = messages.map(abridgerFor(caller, messages));
  return { messages: abridged.map(encodeMessage), next: BigInt(next), more };
});
