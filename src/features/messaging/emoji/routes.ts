import { EmojiService } from '../../../api/holdfast/v1/emoji_pb.js';
import { admin, session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { EmojiStore } from './emoji-store.js';

const { method } = EmojiService;

export const emojiRoutes: Routes<{ readonly emoji: EmojiStore }> = [
  unary(method.addEmoji, 'change', session, async (call, request, caller) => {
    await call.chat.emoji.add(caller, request);
    return {};
  }),

  unary(method.listEmoji, 'read', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { items, nextPageToken } = await call.chat.emoji.list(caller, request.pageToken);
    return { emoji: items, nextPageToken };
  }),

  // Besides admins, the emoji's creator may remove it.
  unary(
    method.removeEmoji,
    'change',
    { ...admin, operator: false, priority: 'ordinary' },
    async (call, request, actor) => {
      return { removed: await call.chat.emoji.remove(actor, request.name) };
    },
  ),
];
