import { PersonalService } from '../../../api/holdfast/v1/personal_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const markAllRead = unary(PersonalService.method.markAllRead, 'change', async (call) => {
  const caller = await authenticate(call);
  call.limits.send(caller, 0);
  return { conversationCount: await call.chat.conversations.markAllRead(caller) };
});
