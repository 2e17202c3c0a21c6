import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const previewUrgent = unary(UrgentService.method.previewUrgent, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const { people, count } = await call.chat.messages.previewUrgent(
    caller,
    request.conversationId,
    request.text,
  );
  return { recipients: people.map(({ accountId, username }) => ({ accountId, username })), count };
});
