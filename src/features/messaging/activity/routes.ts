import { ActivityService } from '../../../api/holdfast/v1/activity_pb.js';
import { session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { ActivityList } from './activity-list.js';

const { method } = ActivityService;

export const activityRoutes: Routes<{ readonly activity: ActivityList }> = [
  unary(method.listActivity, 'long', { ...session, breakGlass: true }, async (call, request, caller) => {
    return call.limits.list(caller.accountId, async () => call.chat.activity.list(caller, request));
  }),
];
