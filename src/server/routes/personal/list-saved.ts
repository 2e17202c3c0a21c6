import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { PersonalService } from '../../../api/holdfast/v1/personal_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';

export const listSaved = unary(PersonalService.method.listSaved, 'read', async (call, request) => {
  const caller = await authenticate(call);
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
});
