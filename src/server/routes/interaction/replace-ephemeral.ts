import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { buttonBytes } from '../../../chat/message-log/buttons.js';
import { decodeButton } from '../../../wire/content.js';
import { encodeEphemeral } from '../../../wire/interactions.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const replaceEphemeral = unary(
  InteractionService.method.replaceEphemeral,
  'change',
  async (call, request) => {
    const caller = await authenticate(call);
    const { id, accountId, text } = request;
    const buttons = request.buttons.map(decodeButton);
    call.limits.send(caller, Buffer.byteLength(text) + buttonBytes(buttons));
    const change = { id, accountId, text, buttons };
    return { reply: encodeEphemeral(await call.chat.ephemeral.replace(caller, change)) };
  },
);
