import { InteractionService } from '../../../api/holdfast/v1/interaction_pb.js';
import { buttonBytes } from '../../../chat/message-log/buttons.js';
import { session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { decodeButton } from '../../../wire/content.js';
import type { ButtonPresses } from './interactions/button-presses.js';
import type { EphemeralReplies } from './interactions/ephemeral-replies.js';
import type { SlashCommands } from './interactions/slash-commands.js';

type Services = {
  readonly commands: SlashCommands;
  readonly ephemeral: EphemeralReplies;
  readonly presses: ButtonPresses;
};

const { method } = InteractionService;

export const interactionRoutes: Routes<Services> = [
  unary(method.pressButton, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    call.limits.send(caller, 0);
    await call.chat.presses.press(caller, { ...request, seq: decodeSeq(request.seq) });
    return {};
  }),

  unary(method.listPresses, 'read', { ...session, bots: 'read' }, async (call, _, caller) => {
    return { presses: await call.chat.presses.list(caller) };
  }),

  unary(
    method.confirmPresses,
    'change',
    { ...session, bots: 'write', uncounted: true },
    async (call, request, caller) => {
      await call.chat.presses.confirm(caller, request.ids);
      return {};
    },
  ),

  unary(method.postEphemeral, 'change', { ...session, bots: 'write' }, async (call, request, caller) => {
    const buttons = request.buttons.map(decodeButton);
    call.limits.send(caller, Buffer.byteLength(request.text) + buttonBytes(buttons));
    const threadSeq = decodeSeq(request.threadSeq);
    const reply = await call.chat.ephemeral.post(caller, { ...request, threadSeq, buttons });
    return { reply };
  }),

  unary(method.replaceEphemeral, 'change', { ...session, bots: 'write' }, async (call, request, caller) => {
    const { id, accountId, text } = request;
    const buttons = request.buttons.map(decodeButton);
    call.limits.send(caller, Buffer.byteLength(text) + buttonBytes(buttons));
    const change = { id, accountId, text, buttons };
    return { reply: await call.chat.ephemeral.replace(caller, change) };
  }),

  unary(method.listEphemeral, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    return { replies: await call.chat.ephemeral.list(caller) };
  }),

  unary(
    method.dismissEphemeral,
    'change',
    { ...session, bots: 'write', breakGlass: true },
    async (call, request, caller) => {
      await call.chat.ephemeral.dismiss(caller, {
        id: request.id,
        accountId: request.accountId || undefined,
      });
      return {};
    },
  ),

  unary(method.setCommands, 'change', { ...session, bots: 'write' }, async (call, request, caller) => {
    await call.chat.commands.set(caller, request.commands);
    return {};
  }),

  unary(
    method.listCommands,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      return { commands: [...(await call.chat.commands.list(caller, request.conversationId))] };
    },
  ),
];
