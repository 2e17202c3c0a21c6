import { ThreadService } from '../../../api/holdfast/v1/thread_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeThread } from '../../codec/encode-threads.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listThreads = unary(ThreadService.method.listThreads, 'long', async (call, request) => {
  const caller = await authenticate(call);
  const list = async () => call.chat.threads.list(caller, request);
  const { items, nextPageToken } = await call.limits.list(caller.accountId, list);
  const threads = items.map(({ thread, root, latestReplies = [] }) => ({
    thread: encodeThread(thread),
    ...(root && { root: encodeMessage(root) }),
    latestReplies: latestReplies.map((reply) => encodeMessage(reply)),
  }));
  return { threads, nextPageToken };
});
