import { ActivityKind, ActivityService } from '../../../../api/holdfast/v1/activity_pb.js';
import { session } from '../../../auth/policies.js';
import { encodeMessage } from '../../../codec/encode.js';
import { unary } from '../../../rpc/route.js';
import type { Route } from '../../../rpc/route.js';

const { method } = ActivityService;

const kinds = {
  mention: ActivityKind.MENTION,
  reply: ActivityKind.REPLY,
  thread: ActivityKind.THREAD,
  keyword: ActivityKind.KEYWORD,
} as const;

export const activityRoutes: readonly Route[] = [
  unary(method.listActivity, 'long', { ...session, breakGlass: true }, async (call, request, caller) => {
    const page = await call.limits.list(caller.accountId, async () =>
      call.chat.activity.list(caller, request),
    );
    const items = page.items.map((item) => ({
      ...item,
      kind: kinds[item.kind],
      message: encodeMessage(item.message),
    }));
    return { ...page, items };
  }),
];
