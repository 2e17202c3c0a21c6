import { EmojiService } from '../../../api/holdfast/v1/emoji_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { unary } from '../../rpc/route.js';

export const removeEmoji = unary(EmojiService.method.removeEmoji, 'change', async (call, request) => {
  const actor = await actorOf(call);
  return { removed: await call.chat.emoji.remove(actor, request.name) };
});
