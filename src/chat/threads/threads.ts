import type { Thread } from '../../model/threads.js';
import type { ThreadNews } from '../../model/types.js';
import { isGroupId } from '../context/ids.js';
import type { PageRequest } from '../context/types.js';

/** Whether a client shows threads in groups, and in direct conversations. A client asks for each by itself. */
export type ThreadSupport = { readonly threads?: boolean; readonly directThreads?: boolean };

export function showsThreads({ threads, directThreads }: ThreadSupport, conversationId: string): boolean {
  return (isGroupId(conversationId) ? threads : directThreads) ?? false;
}

/** `threadSeq`: number of the thread's root, or of any of its answers. */
export type ThreadRequest = { readonly conversationId: string; readonly threadSeq: number };

export type ListRepliesRequest = ThreadRequest &
  PageRequest & {
    /** Also reads a group that allows it before joining. */
    readonly preview?: boolean;
    readonly beforeSeq?: number | undefined;
    readonly afterSeq?: number | undefined;
  };

export type ListThreadsRequest = PageRequest & {
  /** Empty or missing: the threads that the caller follows, in all groups. */
  readonly conversationId?: string;
  /** Then also those in the caller's direct conversations. */
  readonly directThreads?: boolean;
  readonly followed?: boolean;
  /** Only followed threads with unread answers. */
  readonly unread?: boolean;
  readonly latestReplies?: boolean;
};

/** A thread, and what is unread in all followed threads of its conversation. */
export type ThreadState = { readonly thread: Thread; readonly news: ThreadNews };
