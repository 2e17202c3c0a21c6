import type * as conversation from '../../api/holdfast/v1/conversation_pb.js';
import type * as api from '../../api/holdfast/v1/thread_pb.js';
import type { ThreadCounts } from '../../model/types.js';
import type { Thread, ThreadNews } from '../types.js';
import { pick } from './pick.js';

// Converts threads from the API's types to the client's.

export function decodeThread(thread: api.Thread): Thread {
  return {
    ...pick(thread, 'conversationId', 'answerCount', 'lastSenders', 'following', 'unreadCount'),
    ...pick(thread, 'mentionCount', 'seq', 'lastSeq', 'lastTime', 'readSeq'),
  };
}

export function decodeNews(news: conversation.ThreadNews | undefined): ThreadNews {
  return { threadCount: news?.threadCount ?? 0, mentionCount: news?.mentionCount ?? 0 };
}

export function decodeCounts({ unreadCount, mentionCount, news }: conversation.ThreadCounts): ThreadCounts {
  return { unreadCount, mentionCount, news: decodeNews(news) };
}
