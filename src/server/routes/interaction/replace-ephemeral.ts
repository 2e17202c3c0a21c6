import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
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
    call.limits.send(caller, Buffer.byteLength(text));
    const change = { id, accountId, text, buttons: request.buttons.map(decodeButton) };
    return { reply: encodeEphemeral(await call.chat.ephemeral.replace(caller, change)) };
  },
);
