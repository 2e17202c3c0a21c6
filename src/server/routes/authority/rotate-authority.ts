import { AuthorityService } from '../../../api/holdfast/internal/v1/authority_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { unary } from '../../rpc/route.js';

export const rotateAuthority = unary(AuthorityService.method.rotateAuthority, 'long', async (call) => {
  if (call.operator === undefined) throw new ChatError('METHOD_UNKNOWN');
  const { pki } = call.cluster;
  if (!pki)
    return { refusal: 'This server was not set up by init or join: replace its certificate files yourself.' };
  const { step, unavailable, canLeaveOut } = await pki.progress();
  // A stolen machine that is still a member could return by its key.
  if (!step && unavailable.length > 0 && !canLeaveOut) {
    return {
      refusal: `A rotation needs all members: first start ${unavailable.join(', ')}, or remove what is stolen or lost with holdfast node remove.`,
    };
  }
  if (!step) await call.chat.joinAuditLog.writeRotation(call.operator);
  await pki.rotate();
  return {};
});
