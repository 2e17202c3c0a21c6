import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listPinned = unary(MessageService.method.listPinned, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const pinned = await call.limits.page(caller.accountId, () =>
    call.chat.changes.listPinned(caller, request.conversationId),
  );
  return {
    messages: pinned.map(({ message }) => encodeMessage(message)),
    pinnedBy: pinned.map(({ pinnedBy }) => pinnedBy),
  };
});
