import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { buttonBytes, buttonsIn } from '../../../chat/message-log/buttons.js';
import { textWith } from '../../../model/content/fallback.js';
import { decodeContentInput } from '../../../wire/content.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeForward, decodeOptionalSeq, decodeSeq, decodeTarget } from '../../codec/decode.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const sendMessage = unary(MessageService.method.sendMessage, 'change', async (call, request) => {
  const { time, authorization = '', chat } = call;
  const turn = chat.messages.takeTurn(authorization);
  try {
    const caller = await authenticate(call, { current: request.forwardConversationId !== '' });
    const { text, clientMessageId, replyQuietly: quietly, fileIds } = request;
    const content = request.content && decodeContentInput(request.content);
    call.limits.send(caller, Buffer.byteLength(textWith(content, text)) + buttonBytes(buttonsIn(content)));
    const target = decodeTarget(request.target);
    if (caller.scope && content?.type !== 'urgent' && target && 'conversationId' in target)
      await chat.botGuard.requireNoLoop(caller, target.conversationId, clientMessageId);
    const knownSeq = decodeOptionalSeq(request.knownSeq);
    const replyTo = decodeSeq(request.replyToSeq);
    const forward = decodeForward(request);
    const { alsoToGroup, title } = request;
    const threadSeq = decodeSeq(request.threadSeq);
    const send = {
      target,
      text,
      content,
      clientMessageId,
      knownSeq,
      replyTo,
      quietly,
      forward,
      fileIds,
      limit: time,
      turn,
      threadSeq,
      alsoToGroup,
      title,
    };
    return { message: encodeMessage(await chat.messages.send(caller, send)) };
  } finally {
    turn.leave();
  }
});
