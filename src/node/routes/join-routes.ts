import { JoinService } from '../../api/holdfast/internal/v1/join_pb.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { Chat } from '../../features/create-chat.js';
import { anybody } from '../../rpc/auth/policies.js';
import { joinRequest } from './join-request.js';
import { unary, type Routes } from '../../rpc/route.js';
import type { NodeServer } from './node-server.js';

const { method } = JoinService;

/** A machine that is no member yet. Its proof is a join token, a key or a certificate, which each method checks. */
const joining = { ...anybody, priority: 'exempt' } as const;

export const joinRoutes: Routes<Chat, NodeServer> = [
  unary(method.enrol, 'long', joining, async (call, request) => ({
    outcome: await joinRequest(call, async ({ enrolments }, audit) => ({
      case: 'enrolled' as const,
      value: await enrolments.enrol(request, call.address, audit),
    })),
  })),

  unary(method.admit, 'long', joining, async (call) => ({
    outcome: await joinRequest(call, async ({ admissions }) => admissions.admit(call.peerKey)),
  })),

  unary(method.reissue, 'read', joining, async ({ server: { cluster }, address }, request) => {
    cluster.joining?.limit(address);
    const credentials = await cluster.pki?.reissue(request.nodeId, request.certificate);
    if (!credentials) throw new ChatError('STORE_UNAVAILABLE');
    return credentials;
  }),
];
