import { ActivityKind, ActivityService } from '../../../api/holdfast/v1/activity_pb.js';
import { session } from '../../../rpc/auth/policies.js';
import { encodeMessage } from '../../../rpc/codec/encode.js';
import { unary } from '../../../rpc/route.js';
import type { Routes } from '../../../rpc/route.js';
import type { ActivityList } from './activity-list.js';

const { method } = ActivityService;

const kinds = {
  mention: ActivityKind.MENTION,
  reply: ActivityKind.REPLY,
  thread: ActivityKind.THREAD,
  keyword: ActivityKind.KEYWORD,
} as const;

export const activityRoutes: Routes<{ readonly activity: ActivityList }> = [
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
