import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { encodeEphemeral } from '../../../wire/interactions.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const listEphemeral = unary(InteractionService.method.listEphemeral, 'read', async (call) => {
  const caller = await authenticate(call);
  return { replies: (await call.chat.ephemeral.list(caller)).map(encodeEphemeral) };
});
