import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { encodePolicyReach } from '../../../wire/policy-reach.js';
import { decodePolicy } from '../../../wire/urgent.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const previewEscalationPolicy = unary(
  UrgentService.method.previewEscalationPolicy,
  'read',
  async (call, { conversationId, policy }) => {
    const caller = await authenticate(call);
    const reach = await call.limits.list(caller.accountId, async () =>
      call.chat.policyPreviews.get(caller, conversationId, policy && decodePolicy(policy).steps),
    );
    return { reach: encodePolicyReach(reach) };
  },
);
