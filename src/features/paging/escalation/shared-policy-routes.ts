import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { assertNotSilenced, requireMember } from '../../../chat/people/restrictions.js';
import { actorOf, session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { decodeSharedPolicy, encodeSharedPolicy } from '../../../wire/urgent.js';
import { escalationReasons } from './reasons.js';
import type { SharedPolicies } from './shared-policies.js';

const { method } = UrgentService;

export const sharedPolicyRoutes: Routes<{ readonly sharedPolicies: SharedPolicies }> = [
  unary(
    method.listSharedPolicies,
    'read',
    { ...session, breakGlass: true, onCallTokens: true },
    async (call, _, caller) => {
      requireMember(caller);
      const actor = { kind: 'account', accountId: caller.accountId, address: call.address } as const;
      const policies = await call.limits.list(caller.accountId, async () =>
        call.chat.sharedPolicies.list(actor),
      );
      return { policies: policies.map(encodeSharedPolicy) };
    },
  ),

  unary(
    method.setSharedPolicy,
    'change',
    { ...session, onCallTokens: true },
    async (call, { policy }, caller) => {
      requireMember(caller);
      assertNotSilenced(caller);
      if (!policy) throw new ChatError(escalationReasons.SHARED_POLICY_INVALID);
      call.limits.send(caller, 0);
      const saved = await call.chat.sharedPolicies.set(
        await actorOf(call, caller),
        decodeSharedPolicy(policy),
        policy.version,
      );
      return { policy: encodeSharedPolicy(saved) };
    },
  ),

  // It looks at every channel.
  unary(
    method.deleteSharedPolicy,
    'long',
    { ...session, onCallTokens: true },
    async (call, { name }, caller) => {
      requireMember(caller);
      assertNotSilenced(caller);
      call.limits.send(caller, 0);
      const actor = await actorOf(call, caller);
      await call.limits.list(caller.accountId, async () => call.chat.sharedPolicies.delete(actor, name));
      return {};
    },
  ),
];
