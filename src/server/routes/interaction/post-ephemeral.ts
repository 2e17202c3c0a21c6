import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { buttonBytes } from '../../../chat/message-log/buttons.js';
import { decodeButton } from '../../../wire/content.js';
import { encodeEphemeral } from '../../../wire/interactions.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const postEphemeral = unary(
  InteractionService.method.postEphemeral,
  'change',
  async (call, request) => {
    const caller = await authenticate(call);
    const { conversationId, accountId, text, clientReplyId } = request;
    const buttons = request.buttons.map(decodeButton);
    call.limits.send(caller, Buffer.byteLength(text) + buttonBytes(buttons));
    const reply = await call.chat.ephemeral.post(caller, {
      conversationId,
      accountId,
      text,
      clientReplyId,
      threadSeq: decodeSeq(request.threadSeq),
      buttons,
    });
    return { reply: encodeEphemeral(reply) };
  },
);
