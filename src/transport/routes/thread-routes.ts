import { ThreadService } from '../../api/holdfast/v1/thread_pb.js';
import { session } from '../../rpc/auth/policies.js';
import { decodeOptionalSeq, decodeSeq } from '../../rpc/codec/decode.js';
import { encodeThread } from '../../rpc/codec/encode-threads.js';
import { unary, type Route } from '../../rpc/route.js';

const { method } = ThreadService;

export const threadRoutes: readonly Route[] = [
  unary(
    method.listAnswers,
    'read',
    { ...session, bots: 'read', hears: true, breakGlass: true, timed: true },
    async (call, request, caller) => {
      const { conversationId, pageSize, pageToken } = request;
      const { items, nextPageToken, thread, root } = await call.limits.page(caller.accountId, () =>
        call.chat.threads.listAnswers(caller, {
          conversationId,
          threadSeq: decodeSeq(request.threadSeq),
          pageSize,
          pageToken,
          beforeSeq: decodeOptionalSeq(request.beforeSeq),
          afterSeq: decodeOptionalSeq(request.afterSeq),
          preview: request.preview,
        }),
      );
      return { messages: items, nextPageToken, thread: encodeThread(thread), root };
    },
  ),

  unary(
    method.listThreads,
    'long',
    { ...session, bots: 'read', hears: true, breakGlass: true },
    async (call, request, caller) => {
      const list = async () => call.chat.threads.list(caller, request);
      const { items, nextPageToken } = await call.limits.list(caller.accountId, list);
      const threads = items.map((one) => ({ ...one, thread: encodeThread(one.thread) }));
      return { threads, nextPageToken };
    },
  ),

  unary(
    method.getThreads,
    'read',
    { ...session, bots: 'read', hears: true, breakGlass: true },
    async (call, request, caller) => {
      const { conversationId } = request;
      const threads = await call.chat.threads.get(caller, {
        conversationId,
        seqs: request.seqs.map(decodeSeq),
      });
      return { threads: threads.map(encodeThread) };
    },
  ),

  unary(
    method.markThreadRead,
    'change',
    { ...session, bots: 'read', breakGlass: true, priority: 'background', timed: true },
    async (call, request, caller) => {
      const { conversationId } = request;
      const [threadSeq, seq] = [decodeSeq(request.threadSeq), decodeSeq(request.seq)];
      const { thread, news } = await call.chat.threads.markRead(caller, { conversationId, threadSeq, seq });
      return { thread: encodeThread(thread), news };
    },
  ),

  unary(
    method.followThread,
    'change',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      call.limits.send(caller, 0);
      const { conversationId, leave } = request;
      const threadSeq = decodeSeq(request.threadSeq);
      const { thread, news } = await call.chat.threads.follow(caller, { conversationId, threadSeq, leave });
      return { thread: encodeThread(thread), news };
    },
  ),

  unary(
    method.moveMessage,
    'change',
    { ...session, bots: 'write', breakGlass: true },
    async (call, request, caller) => {
      call.limits.send(caller, 0);
      const { conversationId } = request;
      const [threadSeq, seq] = [decodeSeq(request.threadSeq), decodeSeq(request.seq)];
      return { message: await call.chat.threads.move(caller, { conversationId, seq, threadSeq }) };
    },
  ),

  unary(
    method.setThreadTitle,
    'change',
    { ...session, bots: 'write', breakGlass: true },
    async (call, request, caller) => {
      const { conversationId, title } = request;
      call.limits.send(caller, Buffer.byteLength(title));
      const threadSeq = decodeSeq(request.threadSeq);
      const root = await call.chat.threads.setTitle(caller, { conversationId, threadSeq, title });
      return { message: root };
    },
  ),
];
