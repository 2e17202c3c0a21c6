import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listPendingUrgent = unary(UrgentService.method.listPendingUrgent, 'read', async (call) => {
  const caller = await authenticate(call);
  const pending = await call.chat.reachability.pending(caller);
  const abridge = abridgerFor(caller, pending);
  return {
    pending: pending.map(({ message, mayRing }) => ({ message: encodeMessage(abridge(message)), mayRing })),
  };
});
