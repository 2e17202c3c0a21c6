import { UrgentService } from '../../../api/holdfast/v1/urgent_pb.js';
import { encodeTimelineEntry } from '../../../wire/urgent-timeline.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { unary } from '../../rpc/route.js';

export const listUrgentTimeline = unary(
  UrgentService.method.listUrgentTimeline,
  'read',
  async (call, request) => {
    const caller = await authenticate(call);
    const target = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
    const { entries, ...rest } = await call.chat.urgent.timeline(caller, target, request);
    return { entries: entries.map(encodeTimelineEntry), ...rest };
  },
);
