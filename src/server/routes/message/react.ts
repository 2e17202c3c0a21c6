import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { shortcodeOf } from '../../../model/custom-emoji.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const react = unary(MessageService.method.react, 'change', async (call, request) => {
  const caller = await authenticate(call, { current: false });
  const { conversationId, customEmoji, remove } = request;
  const emoji = customEmoji === '' ? request.emoji : shortcodeOf(customEmoji);
  // A reaction counts as a short message.
  call.limits.send(caller, 0);
  await call.chat.changes.react(caller, { conversationId, seq: decodeSeq(request.seq), emoji, remove });
  return {};
});
