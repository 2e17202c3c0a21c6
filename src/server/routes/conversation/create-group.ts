import { ConversationService } from '../../../api/holdfast/v1/conversation_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSettings } from '../../codec/decode.js';
import { encodeConversation } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const createGroup = unary(ConversationService.method.createGroup, 'long', async (call, request) => {
  const caller = await authenticate(call);
  call.limits.addition(caller, request.usernames.length + 1);
  const settings = { ...request, ...decodeSettings(request) };
  if (caller.scope)
    return { conversation: encodeConversation(await call.chat.bots.createGroup(caller, settings)) };
  return { conversation: encodeConversation(await call.chat.groups.create(caller, settings)) };
});
