import { ConversationService } from '../../api/holdfast/v1/conversation_pb.js';
import { levels } from '../../wire/names.js';
import { patientSession, session } from '../../rpc/auth/policies.js';
import { decodeKinds, decodeSeq, decodeTarget, decodeTime } from '../../rpc/codec/decode.js';
import { encodeConversation, encodeConversationFor } from '../../rpc/codec/encode.js';
import { unary, type Route } from '../../rpc/route.js';

const { method } = ConversationService;

export const conversationRoutes: readonly Route[] = [
  unary(
    method.listConversations,
    'long',
    { ...session, bots: 'read', breakGlass: true, timed: true, onCallTokens: true },
    async (call, request, caller) => {
      const kinds = caller.onCallToken ? (['group'] as const) : decodeKinds(request.kinds);
      const list = async () => call.chat.conversations.list(caller, { ...request, kinds });
      const { items, nextPageToken, moreArchived = false } = await call.limits.list(caller.accountId, list);
      const conversations = items.map((one) => encodeConversationFor(caller, one));
      return { conversations, nextPageToken, moreArchived };
    },
  ),

  unary(
    method.markRead,
    'change',
    { ...patientSession, bots: 'read', breakGlass: true, priority: 'background' },
    async (call, request, { caller, canWait }) => {
      const { conversationId, threads, directThreads, markVersion } = request;
      const seq = decodeSeq(request.seq);
      const readSeq = await call.chat.conversations.markRead(caller, {
        canWait,
        conversationId,
        seq,
        threads,
        directThreads,
        markVersion,
      });
      return { readSeq };
    },
  ),

  unary(
    method.getConversation,
    'read',
    { ...session, bots: 'read', withoutCreator: 'limited', breakGlass: true, timed: true },
    async (call, request, caller) => {
      const { target, unopened } = request;
      const named = target.case === 'handle' ? { handle: target.value } : decodeTarget(target);
      const conversation = await call.chat.conversations.get(caller, named, { unopened });
      if (!caller.postsOnly) return { conversation: encodeConversation(conversation) };
      // Enough to post to a channel by its name.
      return { conversation: { id: conversation.id, headSeq: BigInt(conversation.headSeq) } };
    },
  ),

  unary(
    method.setNotifications,
    'change',
    { ...session, breakGlass: true },
    async (call, request, caller) => {
      const { conversationId, username, level, until } = request;
      const set = levels.nameOf(level);
      const time = decodeTime(until);
      const notifications = set && (time === undefined ? { level: set } : { level: set, until: time });
      const target = username === '' ? { conversationId } : { username };
      await call.chat.conversations.setNotifications(caller, { ...target, notifications });
      return {};
    },
  ),
];
