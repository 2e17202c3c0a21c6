import { UrgentSenders, UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { EscalationPolicies } from '../escalation/escalation-policies.js';
import { encodePolicyReach } from '../../../wire/policy-reach.js';
import { decodePolicy } from '../../../wire/urgent.js';
import { session } from '../../../rpc/auth/policies.js';
import { linkOrigins } from '../../../rpc/http/page-link.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { escalationReasons } from '../escalation/reasons.js';
import type { EscalationPaths } from './escalation-paths.js';
import type { PolicyPreviews } from './policy-previews.js';

type Services = {
  readonly escalationPaths: EscalationPaths;
  readonly escalationPolicies: EscalationPolicies;
  readonly policyPreviews: PolicyPreviews;
};

const { method } = UrgentService;

export const policyReachRoutes: Routes<Services> = [
  // Closed to break-glass sessions, because an escalation policy can have a hook.
  unary(
    method.setEscalationPolicy,
    'change',
    { ...session, onCallTokens: true },
    async (call, request, caller) => {
      const { conversationId, policy } = request;
      if (!policy || !(policy.senders in UrgentSenders))
        throw new ChatError(escalationReasons.ESCALATION_POLICY_INVALID);
      call.limits.send(caller, 0);
      const stored = await call.chat.escalationPolicies.set(caller, conversationId, decodePolicy(policy));
      const reach = await afterCommit(async () => call.chat.policyPreviews.get(caller, conversationId));
      return { policy: stored, reach: encodePolicyReach(reach) };
    },
  ),

  unary(
    method.previewEscalationPolicy,
    'read',
    { ...session, breakGlass: true },
    async (call, { conversationId, policy }, caller) => {
      const reach = await call.limits.list(caller.accountId, async () =>
        call.chat.policyPreviews.get(
          caller,
          conversationId,
          policy &&
            (policy.shared === undefined || policy.shared === ''
              ? decodePolicy(policy).steps
              : policy.shared),
        ),
      );
      return { reach: encodePolicyReach(reach) };
    },
  ),

  unary(method.listEscalationPaths, 'read', { ...session, breakGlass: true }, async (call, _, caller) =>
    call.limits.list(caller.accountId, async () =>
      call.chat.escalationPaths.list(caller, linkOrigins(call.addresses)),
    ),
  ),
];
