import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import type { EditBase as ApiEditBase } from '../../../api/holdfast/v1/message_pb.js';
import { buttonBytes, buttonsIn } from '../../../chat/message-log/buttons.js';
import { textWith } from '../../../model/content/fallback.js';
import type { EditBase } from '../../../model/edit-base.js';
import { decodeContentInput } from '../../../wire/content.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq, decodeTime } from '../../codec/decode.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const editMessage = unary(MessageService.method.editMessage, 'change', async (call, request) => {
  const caller = await authenticate(call, { current: false });
  const { conversationId, text, clientEditId } = request;
  const content = request.content && decodeContentInput(request.content);
  call.limits.send(caller, Buffer.byteLength(textWith(content, text)) + buttonBytes(buttonsIn(content)));
  const base = request.base && decodeBase(request.base);
  const edit = { conversationId, seq: decodeSeq(request.seq), text, content, clientEditId, base };
  return { message: encodeMessage(await call.chat.changes.edit(caller, edit)) };
});

function decodeBase({ version }: ApiEditBase): EditBase {
  return version.case === 'clientEditId'
    ? { clientEditId: version.value }
    : { editTime: decodeTime(version.value) };
}
