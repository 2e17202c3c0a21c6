import { ActivityService } from '../../../api/holdfast/v1/activity_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const updateKeywords = unary(
  ActivityService.method.updateKeywords,
  'change',
  async (call, request) => {
    const caller = await authenticate(call);
    return { keywords: [...(await call.chat.keywords.update(caller, request))] };
  },
);
