import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const listCommands = unary(InteractionService.method.listCommands, 'read', async (call, request) => {
  const caller = await authenticate(call);
  return { commands: [...(await call.chat.commands.list(caller, request.conversationId))] };
});
