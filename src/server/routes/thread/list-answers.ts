import { ThreadService } from '../../../api/holdfast/v1/thread_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeOptionalSeq, decodeSeq } from '../../codec/decode.js';
import { encodeThread } from '../../codec/encode-threads.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listAnswers = unary(ThreadService.method.listAnswers, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const { conversationId, pageSize, pageToken } = request;
  const { items, nextPageToken, thread, root } = await call.limits.page(caller.accountId, () =>
    call.chat.threads.listAnswers(caller, {
      ...{ conversationId, threadSeq: decodeSeq(request.threadSeq), pageSize, pageToken },
      beforeSeq: decodeOptionalSeq(request.beforeSeq),
      afterSeq: decodeOptionalSeq(request.afterSeq),
      preview: request.preview,
    }),
  );
  const messages = items.map(encodeMessage);
  return {
    messages,
    nextPageToken,
    thread: encodeThread(thread),
    ...(root && { root: encodeMessage(root) }),
  };
});
