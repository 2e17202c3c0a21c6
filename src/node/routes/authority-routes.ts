import { AuthorityService, RotationStep } from '../../api/holdfast/internal/v1/authority_pb.js';
import type { Chat } from '../../features/create-chat.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary, type Routes } from '../../rpc/route.js';
import type { NodeServer } from './node-server.js';

const { method } = AuthorityService;

const steps = { trust: RotationStep.TRUST, reissue: RotationStep.REISSUE, distrust: RotationStep.DISTRUST };

export const authorityRoutes: Routes<Chat, NodeServer> = [
  unary(method.rotateAuthority, 'long', operatorOnly, async (call, _, operator) => {
    const { pki } = call.server.cluster;
    if (!pki)
      return {
        refusal:
          'This server was not set up with init or join, so you need to replace its certificate files yourself.',
      };
    const { step, unavailable, canLeaveOut } = await pki.progress();
    // A stolen machine that is still a member could return by its key.
    if (!step && unavailable.length > 0 && !canLeaveOut) {
      return {
        refusal: `All members must be up for a rotation. Start ${unavailable.join(', ')} first, or remove stolen or lost nodes with holdfast node remove.`,
      };
    }
    if (!step) await call.chat.joinAuditLog.writeRotation(operator);
    await pki.rotate();
    return {};
  }),

  unary(method.getAuthority, 'read', operatorOnly, async ({ server: { cluster } }) => {
    if (!cluster.pki) return {};
    const { step, fingerprint, members, unavailable, waiting } = await cluster.pki.progress();
    return {
      ...(step && { step: steps[step] }),
      fingerprint,
      waiting,
      members,
      unavailable,
    };
  }),
];
