import { ActivityService } from '../../api/holdfast/v1/activity_pb.js';
import { session } from '../../rpc/auth/policies.js';
import { unary, type Route } from '../../rpc/route.js';

const { method } = ActivityService;

export const keywordRoutes: readonly Route[] = [
  unary(method.listKeywords, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    return { keywords: [...(await call.chat.keywords.list(caller))] };
  }),

  unary(method.updateKeywords, 'change', session, async (call, request, caller) => {
    return { keywords: [...(await call.chat.keywords.update(caller, request))] };
  }),
];
