import { EmojiService } from '../../../api/holdfast/v1/emoji_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const addEmoji = unary(EmojiService.method.addEmoji, 'change', async (call, request) => {
  const caller = await authenticate(call);
  await call.chat.emoji.add(caller, request);
  return {};
});
