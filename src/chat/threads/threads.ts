import type { ListedThread, Thread, ThreadNews } from '../../model/threads.js';
import type { Caller, Message, Page, PageRequest } from '../context/types.js';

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
  readonly followed?: boolean;
  /** Only followed threads with unread answers. */
  readonly unread?: boolean;
  readonly latestReplies?: boolean;
};

/** A thread, and what is unread in all followed threads of its group. */
export type ThreadState = { readonly thread: Thread; readonly news: ThreadNews };

/**
 * The threads of groups (proto/holdfast/v1/thread.proto). Answers are sent with `Messages.send`. Methods that change
 * something throw UPGRADE_UNFINISHED while the store's schema has no threads.
 */
export interface Threads {
  listAnswers(caller: Caller, request: ListRepliesRequest): Promise<Page<Message> & ListedThread>;
  list(caller: Caller, request: ListThreadsRequest): Promise<Page<ListedThread>>;
  get(
    caller: Caller,
    request: { readonly conversationId: string; readonly seqs: readonly number[] },
  ): Promise<readonly Thread[]>;
  markRead(caller: Caller, request: ThreadRequest & { readonly seq: number }): Promise<ThreadState>;
  follow(caller: Caller, request: ThreadRequest & { readonly leave: boolean }): Promise<ThreadState>;
  /** Moves the message `seq`. `threadSeq` 0: into the conversation. */
  move(caller: Caller, request: ThreadRequest & { readonly seq: number }): Promise<Message>;
  setTitle(caller: Caller, request: ThreadRequest & { readonly title: string }): Promise<Message>;
}
