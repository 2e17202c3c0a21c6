import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { encodePress } from '../../../wire/interactions.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const listPresses = unary(InteractionService.method.listPresses, 'read', async (call) => {
  const caller = await authenticate(call);
  return { presses: (await call.chat.presses.list(caller)).map(encodePress) };
});
