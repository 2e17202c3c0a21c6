import { ActivityService } from '../../../api/holdfast/v1/activity_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const listKeywords = unary(ActivityService.method.listKeywords, 'read', async (call) => {
  const caller = await authenticate(call);
  return { keywords: [...(await call.chat.keywords.list(caller))] };
});
