import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { encodePolicy } from '../../../wire/urgent.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const getEscalationPolicy = unary(
  UrgentService.method.getEscalationPolicy,
  'read',
  async (call, request) => {
    const caller = await authenticate(call);
    return { policy: encodePolicy(await call.chat.escalationPolicies.get(caller, request.conversationId)) };
  },
);
