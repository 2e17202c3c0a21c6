import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listPinned = unary(MessageService.method.listPinned, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const { conversationId, skipUnreadable } = request;
  const { changes } = call.chat;
  const { pinned, unreadableSeqs } = await call.limits.page(caller.accountId, async () =>
    skipUnreadable
      ? changes.listReadablePinned(caller, conversationId)
      : { pinned: await changes.listPinned(caller, conversationId), unreadableSeqs: [] },
  );
  const abridge = abridgerFor(caller, pinned);
  return {
    messages: pinned.map(({ message }) => encodeMessage(abridge(message))),
    pinnedBy: pinned.map(({ pinnedBy }) => pinnedBy),
    unreadableSeqs: unreadableSeqs.map(BigInt),
  };
});
