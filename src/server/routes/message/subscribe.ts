import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeKinds, decodeSeq } from '../../codec/decode.js';
import { encodeEvent } from '../../codec/encode.js';
import { eventBytes } from '../../codec/event-bytes.js';
import { stream } from '../../rpc/route.js';

export const subscribe = stream(
  MessageService.method.subscribe,
  async (call, request) => {
    const caller = await authenticate(call);
    const cursors = new Map(Object.entries(request.cursors).map(([id, seq]) => [id, decodeSeq(seq)]));
    const { resumeToken, changes, live, personal, readers, threads } = request;
    const kinds = decodeKinds(request.kinds);
    const subscription = { cursors, resumeToken, kinds, changes, live, personal, readers, threads };
    const { chat, signal } = call;
    const release = call.limits.subscription(caller.sessionId);
    const unfollow = kinds.includes('group') ? chat.botReads.follow(caller) : undefined;
    const onEnd = (): void => {
      release();
      unfollow?.();
    };
    return { items: chat.delivery.subscribe(caller, subscription, { signal }), onEnd };
  },
  encodeEvent,
  eventBytes,
);
