import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const setCommands = unary(InteractionService.method.setCommands, 'change', async (call, request) => {
  const caller = await authenticate(call);
  await call.chat.commands.set(caller, request.commands);
  return {};
});
