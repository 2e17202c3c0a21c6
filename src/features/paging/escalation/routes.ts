import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { encodeUrgent } from '../../../wire/content.js';
import type { EscalationPolicies } from './escalation-policies.js';
import type { Reachability } from './reachability.js';

type Services = { readonly escalationPolicies: EscalationPolicies; readonly reachability: Reachability };

const { method } = UrgentService;

export const escalationRoutes: Routes<Services> = [
  unary(
    method.getUrgent,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      const target = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
      const details = await call.chat.reachability.details(caller, target);
      return { ...details, urgent: encodeUrgent(details.urgent) };
    },
  ),

  unary(method.listPendingUrgent, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const pending = await call.chat.reachability.pending(caller);
    const abridge = abridgerFor(caller, pending);
    return {
      pending: pending.map(({ message, mayRing }) => ({ message: abridge(message), mayRing })),
    };
  }),

  unary(
    method.getEscalationPolicy,
    'read',
    { ...session, bots: 'read', breakGlass: true, onCallTokens: true },
    async (call, request, caller) => {
      return { policy: await call.chat.escalationPolicies.get(caller, request.conversationId) };
    },
  ),
];
