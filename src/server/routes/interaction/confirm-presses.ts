import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const confirmPresses = unary(
  InteractionService.method.confirmPresses,
  'change',
  async (call, request) => {
    const caller = await authenticate(call);
    await call.chat.presses.confirm(caller, request.ids);
    return {};
  },
);
