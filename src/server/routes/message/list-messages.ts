import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeOptionalSeq, decodeTarget } from '../../codec/decode.js';
import { encodeThread } from '../../codec/encode-threads.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listMessages = unary(MessageService.method.listMessages, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const { pageSize, pageToken } = request;
  const {
    items,
    nextPageToken,
    threads = [],
  } = await call.limits.page(caller.accountId, () =>
    call.chat.messages.list(caller, {
      target: decodeTarget(request.target),
      pageSize,
      pageToken,
      beforeSeq: decodeOptionalSeq(request.beforeSeq),
      afterSeq: decodeOptionalSeq(request.afterSeq),
      preview: request.preview,
      threads: request.threads,
    }),
  );
  return { messages: items.map(encodeMessage), nextPageToken, threads: threads.map(encodeThread) };
});
