import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { PersonalService } from '../../../../api/holdfast/v1/personal_pb.js';
import { session } from '../../../auth/policies.js';
import { decodeSeq } from '../../../codec/decode.js';
import { encodeMessage } from '../../../codec/encode.js';
import { unary } from '../../../rpc/route.js';
import type { Route } from '../../../rpc/route.js';

const { method } = PersonalService;

export const savedMessageRoutes: readonly Route[] = [
  unary(method.saveMessage, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { conversationId, remove } = request;
    call.limits.send(caller, 0);
    await call.chat.saved.save(caller, { conversationId, seq: decodeSeq(request.seq), remove });
    return {};
  }),

  unary(method.listSaved, 'read', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { items, nextPageToken } = await call.limits.page(caller.accountId, () =>
      call.chat.saved.list(caller, request),
    );
    const messages = items.map(({ conversationId, seq, saveTime, message }) => ({
      conversationId,
      seq: BigInt(seq),
      saveTime: timestampFromMs(saveTime),
      ...(message && { message: encodeMessage(message) }),
    }));
    return { messages, nextPageToken };
  }),
];
