import { AuthorityService, RotationStep } from '../../../api/holdfast/internal/v1/authority_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { unary } from '../../rpc/route.js';

const steps = { trust: RotationStep.TRUST, reissue: RotationStep.REISSUE, distrust: RotationStep.DISTRUST };

export const getAuthority = unary(
  AuthorityService.method.getAuthority,
  'read',
  async ({ operator, cluster }) => {
    if (operator === undefined) throw new ChatError('METHOD_UNKNOWN');
    if (!cluster.pki) return {};
    const { step, fingerprint, members, unavailable, waiting } = await cluster.pki.progress();
    return {
      ...(step && { step: steps[step] }),
      fingerprint,
      waiting,
      members: [...members],
      unavailable: [...unavailable],
    };
  },
);
