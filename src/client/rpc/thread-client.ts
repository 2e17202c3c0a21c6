import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { ThreadService } from '../../api/holdfast/v1/thread_pb.js';
import type * as api from '../../api/holdfast/v1/thread_pb.js';
import { decodeNews, decodeThread } from '../codec/decode-thread.js';
import { decodeMessage } from '../codec/decode.js';
import { encodeBound, encodePage } from '../codec/encode.js';
import type { Bound } from '../codec/encode.js';
import { requiredField } from '../codec/required-field.js';
import type { Failover, RequestOptions } from '../transport/failover.js';
import type { ListedThread, Message, Page, PageRequest, Thread, ThreadNews } from '../types.js';

/** `threadSeq`: number of the thread's first message, the root, or of any answer. */
export type ThreadName = { readonly conversationId: string; readonly threadSeq: number };

/** Which threads to list. Default: those that the user follows, in all groups. */
export type ThreadQuery = {
  /** All threads of this group. */
  readonly conversationId?: string | undefined;
  /** With `conversationId`: only those that the user follows. */
  readonly followed?: boolean | undefined;
  /** Only followed threads with unread answers. */
  readonly unread?: boolean | undefined;
  /** Adds the latest replies to each thread. Nodes of 0.3 return none. */
  readonly latestReplies?: boolean | undefined;
};

/** A thread after a change, and what is unread in the threads of its group then. */
export type ChangedThread = { readonly thread: Thread; readonly news: ThreadNews };

/**
 * The API's methods for threads. Answers are sent like other messages, with `threadSeq`. All methods are idempotent, and
 * throw the same errors as those of `ChatClient`.
 */
export class ThreadClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  constructor(calls: Failover) {
    this.#calls = calls;
  }

  /** Newest first; with `afterSeq`, oldest first. Also for a message that has no answers yet. */
  async listAnswers(
    request: ThreadName & PageRequest & Bound & { readonly preview?: boolean },
    options: RequestOptions = {},
  ): Promise<Page<Message> & ListedThread> {
    const query = {
      ...named(request),
      ...encodePage(request),
      ...encodeBound(request),
      preview: request.preview ?? false,
    };
    const reply = await this.repeat((threads, call) => threads.listAnswers(query, call), options);
    return { items: reply.messages.map(decodeMessage), nextPageToken: reply.nextPageToken, ...listed(reply) };
  }

  /** Latest activity first. */
  async list(
    request: ThreadQuery & PageRequest = {},
    options: RequestOptions = {},
  ): Promise<Page<ListedThread>> {
    const { conversationId = '', followed = false, unread = false, latestReplies = false } = request;
    const query = { conversationId, followed, unread, latestReplies, ...encodePage(request) };
    const reply = await this.repeat((threads, call) => threads.listThreads(query, call), options);
    const items = reply.threads.map((one) => ({
      ...listed(one),
      ...(latestReplies && { latestReplies: one.latestReplies.map((message) => decodeMessage(message)) }),
    }));
    return { items, nextPageToken: reply.nextPageToken };
  }

  /** The threads of up to 200 messages. Messages without a thread are left out. */
  async get(
    request: { readonly conversationId: string; readonly seqs: readonly number[] },
    options: RequestOptions = {},
  ): Promise<readonly Thread[]> {
    const query = { conversationId: request.conversationId, seqs: request.seqs.map(BigInt) };
    const reply = await this.repeat((threads, call) => threads.getThreads(query, call), options);
    return reply.threads.map(decodeThread);
  }

  /** Moves the user's read position in a thread forward. */
  async markRead(
    request: ThreadName & { readonly seq: number },
    options: RequestOptions = {},
  ): Promise<ChangedThread> {
    const query = { ...named(request), seq: BigInt(request.seq) };
    return changed(await this.repeat((threads, call) => threads.markThreadRead(query, call), options));
  }

  /** Follows a thread, or leaves it with `leave`. */
  async follow(
    request: ThreadName & { readonly leave?: boolean },
    options: RequestOptions = {},
  ): Promise<ChangedThread> {
    const query = { ...named(request), leave: request.leave ?? false };
    return changed(await this.repeat((threads, call) => threads.followThread(query, call), options));
  }

  /** Moves the message `seq` into a thread whose root is older. `threadSeq` 0: into the conversation. */
  async move(request: ThreadName & { readonly seq: number }, options: RequestOptions = {}): Promise<Message> {
    const query = { ...named(request), seq: BigInt(request.seq) };
    const { message } = await this.repeat((threads, call) => threads.moveMessage(query, call), options);
    return decodeMessage(requiredField(message));
  }

  /** Returns the root. An empty title removes it. */
  async setTitle(
    request: ThreadName & { readonly title: string },
    options: RequestOptions = {},
  ): Promise<Message> {
    const query = { ...named(request), title: request.title };
    const { message } = await this.repeat((threads, call) => threads.setThreadTitle(query, call), options);
    return decodeMessage(requiredField(message));
  }

  private async repeat<T>(
    call: (threads: Client<typeof ThreadService>, options: RpcOptions) => Promise<T>,
    rules: RequestOptions,
  ): Promise<T> {
    return this.#calls.repeat(
      ({ transport }, options) => call(createClient(ThreadService, transport), options),
      rules,
    );
  }
}

function named({ conversationId, threadSeq }: ThreadName) {
  return { conversationId, threadSeq: BigInt(threadSeq) };
}

function listed({ thread, root }: Pick<api.ListedThread, 'thread' | 'root'>): ListedThread {
  return { thread: decodeThread(requiredField(thread)), root: root && decodeMessage(root) };
}

function changed({ thread, news }: Pick<api.ThreadChanged, 'thread' | 'news'>): ChangedThread {
  return { thread: decodeThread(requiredField(thread)), news: decodeNews(news) };
}
