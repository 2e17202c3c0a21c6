import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const pressButton = unary(InteractionService.method.pressButton, 'change', async (call, request) => {
  const caller = await authenticate(call);
  call.limits.send(caller, 0);
  const { conversationId, ephemeralId, buttonId, rowId, clientPressId } = request;
  const seq = decodeSeq(request.seq);
  await call.chat.presses.press(caller, { conversationId, seq, ephemeralId, buttonId, rowId, clientPressId });
  return {};
});
