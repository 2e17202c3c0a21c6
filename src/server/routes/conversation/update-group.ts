import { ConversationService } from '../../../api/holdfast/v1/conversation_pb.js';
import { receipts } from '../../../wire/names.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSettings } from '../../codec/decode.js';
import { encodeConversation } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const updateGroup = unary(ConversationService.method.updateGroup, 'change', async (call, request) => {
  const caller = await authenticate(call);
  const { conversationId, title, topic, handle, retentionDays, pictureFileId: picture } = request;
  const readReceipts = receipts.nameOf(request.readReceipts);
  const settings = {
    conversationId,
    title,
    topic,
    handle,
    retentionDays,
    picture,
    topics: request.topics,
    preview: request.preview,
    readReceipts,
    ...decodeSettings(request),
  };
  return { conversation: encodeConversation(await call.chat.groups.update(caller, settings)) };
});
