import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const acknowledgeMessage = unary(
  UrgentService.method.acknowledgeMessage,
  'change',
  async (call, request) => {
    const caller = await authenticate(call);
    const target = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
    return { message: encodeMessage(await call.chat.urgent.acknowledge(caller, target)) };
  },
);
