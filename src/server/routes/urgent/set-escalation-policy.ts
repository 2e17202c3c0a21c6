import { UrgentSenders, UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { encodePolicyReach } from '../../../wire/policy-reach.js';
import { decodePolicy, encodePolicy } from '../../../wire/urgent.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const setEscalationPolicy = unary(
  UrgentService.method.setEscalationPolicy,
  'change',
  async (call, request) => {
    const caller = await authenticate(call);
    const { conversationId, policy } = request;
    if (!policy || !(policy.senders in UrgentSenders)) throw new ChatError('ESCALATION_POLICY_INVALID');
    call.limits.send(caller, 0);
    const stored = await call.chat.escalationPolicies.set(caller, conversationId, decodePolicy(policy));
    const reach = await afterCommit(async () => call.chat.policyPreviews.get(caller, conversationId));
    return { policy: encodePolicy(stored), reach: encodePolicyReach(reach) };
  },
);
