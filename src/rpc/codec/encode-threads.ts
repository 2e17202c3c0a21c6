import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { ThreadSchema } from '../../api/holdfast/v1/thread_pb.js';
import type { Thread } from '../../model/threads.js';
import type { Typing } from '../../model/types.js';

export function encodeThread(thread: Thread): MessageInitShape<typeof ThreadSchema> {
  const { conversationId, answerCount, following, unreadCount, mentionCount, lastSeq, lastTime } = thread;
  return {
    conversationId,
    seq: BigInt(thread.seq),
    answerCount,
    lastSeq: BigInt(lastSeq),
    lastSenders: [...thread.lastSenders],
    following,
    readSeq: BigInt(thread.readSeq),
    unreadCount,
    mentionCount,
    ...(lastSeq > 0 && { lastTime: timestampFromMs(lastTime) }),
  };
}

export function encodeTyping({ threadSeq = 0, ...typing }: Typing) {
  return { ...typing, threadSeq: BigInt(threadSeq) };
}
