import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { encodeMember } from '../../codec/encode-group.js';
import { unary } from '../../rpc/route.js';

export const listVoters = unary(MessageService.method.listVoters, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const { items, nextPageToken } = await call.chat.changes.listVoters(caller, {
    ...request,
    seq: decodeSeq(request.seq),
  });
  return { members: items.map(encodeMember), nextPageToken };
});
