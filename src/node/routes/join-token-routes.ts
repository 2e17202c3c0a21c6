import { JoinTokenService } from '../../api/holdfast/internal/v1/join_token_pb.js';
import type { Chat } from '../../features/create-chat.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { tokenRequest } from './join-request.js';
import { unary, type Routes } from '../../rpc/route.js';
import type { NodeServer } from './node-server.js';

const { method } = JoinTokenService;

export const joinTokenRoutes: Routes<Chat, NodeServer> = [
  unary(method.createJoinToken, 'change', operatorOnly, async (call, request) =>
    tokenRequest(call, async ({ tokens }, audit) =>
      tokens.create(request.lifetimeSeconds * 1_000, request.maxUses, audit),
    ),
  ),

  unary(method.listJoinTokens, 'read', operatorOnly, async (call) =>
    tokenRequest(call, async ({ tokens }) => ({ tokens: await tokens.list() })),
  ),

  unary(method.revokeJoinToken, 'change', operatorOnly, async (call, { id }) =>
    tokenRequest(call, async ({ tokens }, audit) => ({ info: await tokens.revoke(id, audit) })),
  ),
];
