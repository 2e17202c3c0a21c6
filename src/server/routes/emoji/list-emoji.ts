import { EmojiService } from '../../../api/holdfast/v1/emoji_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const listEmoji = unary(EmojiService.method.listEmoji, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const { items, nextPageToken } = await call.chat.emoji.list(caller, request.pageToken);
  return { emoji: [...items], nextPageToken };
});
