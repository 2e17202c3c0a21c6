import { ActivityKind, ActivityService } from '../../../api/holdfast/v1/activity_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

const kinds = {
  mention: ActivityKind.MENTION,
  reply: ActivityKind.REPLY,
  thread: ActivityKind.THREAD,
  keyword: ActivityKind.KEYWORD,
} as const;

export const listActivity = unary(ActivityService.method.listActivity, 'long', async (call, request) => {
  const caller = await authenticate(call);
  const page = await call.limits.list(caller.accountId, async () => call.chat.activity.list(caller, request));
  const items = page.items.map((item) => ({
    ...item,
    kind: kinds[item.kind],
    message: encodeMessage(item.message),
  }));
  return { ...page, items };
});
