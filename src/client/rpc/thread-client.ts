import { ThreadService } from '../../api/holdfast/v1/thread_pb.js';
import type * as api from '../../api/holdfast/v1/thread_pb.js';
import { decodeNews, decodeThread } from '../codec/decode-thread.js';
import { decodeMessage } from '../codec/decode.js';
import type { Bound } from '../codec/encode.js';
import { requiredField } from '../codec/required-field.js';
import type { RequestOptions } from '../transport/failover.js';
import type { ListedThread, Message, Page, PageRequest, Thread, ThreadNews } from '../types.js';
import { ServiceClient } from './service-client.js';

/** `threadSeq`: number of the thread's first message, the root, or of any answer. */
export type ThreadName = { readonly conversationId: string; readonly threadSeq: number };

/** Which threads to list. Default: those that the user follows, in all conversations. */
export type ThreadQuery = {
  /** All threads of this conversation. */
  readonly conversationId?: string | undefined;
  /** With `conversationId`: only those that the user follows. */
  readonly followed?: boolean | undefined;
  /** Only followed threads with unread answers. */
  readonly unread?: boolean | undefined;
  /** Adds the latest replies to each thread. */
  readonly latestReplies?: boolean | undefined;
};

/** A thread after a change, and what is unread in the threads of its group then. */
export type ChangedThread = { readonly thread: Thread; readonly news: ThreadNews };

const rpc = ThreadService.method;

/**
 * The API's methods for threads. Answers are sent like other messages, with `threadSeq`. All methods are idempotent, and
 * throw the same errors as those of `ChatClient`.
 */
export class ThreadClient extends ServiceClient {
  /** Newest first; with `afterSeq`, oldest first. Also for a message that has no answers yet. */
  async listAnswers(
    request: ThreadName & PageRequest & Bound & { readonly preview?: boolean },
    options: RequestOptions = {},
  ): Promise<Page<Message> & ListedThread> {
    const reply = await this.repeat(rpc.listAnswers, request, options);
    return { items: reply.messages.map(decodeMessage), nextPageToken: reply.nextPageToken, ...listed(reply) };
  }

  /** Latest activity first. */
  async list(
    request: ThreadQuery & PageRequest = {},
    options: RequestOptions = {},
  ): Promise<Page<ListedThread>> {
    const query = { ...request, directThreads: true };
    const { threads, nextPageToken } = await this.repeat(rpc.listThreads, query, options);
    const items = threads.map((one) => ({
      ...listed(one),
      ...(request.latestReplies && { latestReplies: one.latestReplies.map(decodeMessage) }),
    }));
    return { items, nextPageToken };
  }

  /** The threads of up to 200 messages. Messages without a thread are left out. */
  async get(
    request: { readonly conversationId: string; readonly seqs: readonly number[] },
    options: RequestOptions = {},
  ): Promise<readonly Thread[]> {
    return (await this.repeat(rpc.getThreads, request, options)).threads.map(decodeThread);
  }

  /** Moves the user's read position in a thread forward. */
  async markRead(
    request: ThreadName & { readonly seq: number },
    options: RequestOptions = {},
  ): Promise<ChangedThread> {
    return changed(await this.repeat(rpc.markThreadRead, request, options));
  }

  /** Follows a thread, or leaves it with `leave`. */
  async follow(
    request: ThreadName & { readonly leave?: boolean },
    options: RequestOptions = {},
  ): Promise<ChangedThread> {
    return changed(await this.repeat(rpc.followThread, request, options));
  }

  /** Moves the message `seq` into a thread whose root is older. `threadSeq` 0: into the conversation. */
  async move(request: ThreadName & { readonly seq: number }, options: RequestOptions = {}): Promise<Message> {
    return decodeMessage(requiredField((await this.repeat(rpc.moveMessage, request, options)).message));
  }

  /** Returns the root. An empty title removes it. */
  async setTitle(
    request: ThreadName & { readonly title: string },
    options: RequestOptions = {},
  ): Promise<Message> {
    return decodeMessage(requiredField((await this.repeat(rpc.setThreadTitle, request, options)).message));
  }
}

function listed({ thread, root }: Pick<api.ListedThread, 'thread' | 'root'>): ListedThread {
  return { thread: decodeThread(requiredField(thread)), root: root && decodeMessage(root) };
}

function changed({ thread, news }: Pick<api.ThreadChanged, 'thread' | 'news'>): ChangedThread {
  return { thread: decodeThread(requiredField(thread)), news: decodeNews(news) };
}
