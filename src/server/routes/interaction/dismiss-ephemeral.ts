import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const dismissEphemeral = unary(
  InteractionService.method.dismissEphemeral,
  'change',
  async (call, request) => {
    const caller = await authenticate(call);
    await call.chat.ephemeral.dismiss(caller, { id: request.id, accountId: request.accountId || undefined });
    return {};
  },
);
