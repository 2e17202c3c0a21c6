import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { encodeUrgent } from '../../../wire/content.js';
import { urgentReaches } from '../../../wire/urgent.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const getUrgent = unary(UrgentService.method.getUrgent, 'read', async (call, request) => {
  const caller = await authenticate(call);
  const target = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
  const { urgent, nextStepTime, recipients } = await call.chat.reachability.details(caller, target);
  return {
    urgent: encodeUrgent(urgent),
    ...(nextStepTime !== undefined && { nextStepTime: timestampFromMs(nextStepTime) }),
    recipients: recipients.map(({ acknowledgeTime, reach, ...person }) => ({
      ...person,
      ...(acknowledgeTime !== undefined && { acknowledgeTime: timestampFromMs(acknowledgeTime) }),
      ...(reach && { reach: urgentReaches.valueOf(reach) }),
    })),
  };
});
