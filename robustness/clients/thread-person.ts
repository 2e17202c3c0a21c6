import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { ThreadService } from '../../src/api/holdfast/v1/thread_pb.js';
import type { ThreadRequest, ThreadResult } from '../history/thread-record.js';
import type { Random } from '../random.js';
import type { Login } from './caller.js';
import type { CallOptions, NodeConnection } from './node-connection.js';
import { endOf, type Recorder } from './recorder.js';

/** Milliseconds that one attempt may take, and between two of them. */
const deadline = 6_000;
const pause = 200;
/** Milliseconds. Longer than a node without a majority may take to refuse. */
const patience = 9_000;
/** Attempts after which a call will never succeed. Filling the store, the longest fault, takes half a minute. */
const tries = 500;

export type ThreadMember = { readonly username: string; readonly login: Login };

/** The calls of one member of a group with threads. Each attempt of a change goes through any node. */
export class ThreadPerson {
  private sent = 0;

  constructor(
    private readonly recorder: Recorder,
    private readonly random: Random,
    private readonly conversationId: string,
    readonly member: ThreadMember,
  ) {}

  async begin(): Promise<number> {
    return this.send({ op: 'beginThread' }, 0, 'a question');
  }

  /** `thread` 0: into the conversation. */
  async answer(thread: number, called?: ThreadMember): Promise<number> {
    const call = { op: 'answer' as const, thread, mention: called?.login.account ?? '' };
    return this.send(call, thread, called ? `@${called.username} look` : 'an answer');
  }

  async move(seq: number, thread: number): Promise<void> {
    const request = { conversationId: this.conversationId, seq: BigInt(seq), threadSeq: BigInt(thread) };
    await this.change({ op: 'moveStray', seq, thread }, async (node, options) =>
      node.call(ThreadService.method.moveMessage, request, options),
    );
  }

  async delete(seq: number): Promise<void> {
    const request = { conversationId: this.conversationId, seqs: [BigInt(seq)], forEveryone: true };
    await this.change({ op: 'deleteAnswer', seq }, async (node, options) =>
      node.call(MessageService.method.deleteMessages, request, options),
    );
  }

  async read(thread: number, seq: number): Promise<void> {
    const request = { conversationId: this.conversationId, threadSeq: BigInt(thread), seq: BigInt(seq) };
    await this.change({ op: 'readThread', thread, seq }, async (node, options) =>
      node.call(ThreadService.method.markThreadRead, request, options),
    );
  }

  async leave(thread: number): Promise<void> {
    const request = { conversationId: this.conversationId, threadSeq: BigInt(thread), leave: true };
    await this.change({ op: 'leaveThread', thread }, async (node, options) =>
      node.call(ThreadService.method.followThread, request, options),
    );
  }

  /** Returns the number of the last answer; 0: none. Undefined if the node does not answer. */
  async lookAtThread(thread: number, node: number): Promise<number | undefined> {
    const { reply } = await this.recorder.call({
      ...this.about({ op: 'lookAtThread', thread }, node),
      method: ThreadService.method.listAnswers,
      request: { conversationId: this.conversationId, threadSeq: BigInt(thread), pageSize: 200 },
      result: ({ thread: seen, messages, nextPageToken }) => ({
        thread: {
          answerCount: seen?.answerCount ?? -1,
          following: seen?.following ?? false,

          readSeq: Number(seen?.readSeq),
          unread: seen?.unreadCount ?? -1,
          mentions: seen?.mentionCount ?? -1,
          ...(nextPageToken === '' && { answers: messages.map(({ seq }) => Number(seq)) }),
        },
      }),
    });
    return reply && Number(reply.thread?.lastSeq);
  }

  /** Returns the number of threads with news. Undefined if the node does not answer. */
  async lookAtNews(node: number): Promise<number | undefined> {
    const { reply } = await this.recorder.call({
      ...this.about({ op: 'lookAtNews' }, node),
      method: ConversationService.method.getConversation,
      request: { target: { case: 'conversationId', value: this.conversationId } },
      isEstimate: ({ conversation }) => conversation?.estimated ?? false,
      result: ({ conversation }) => {
        const counts = conversation?.threadCounts;
        const unread = counts?.unreadCount ?? Number(conversation?.unreadCount);
        return { news: { unread, threads: counts?.news?.threadCount ?? 0 } };
      },
    });
    return reply && (reply.conversation?.threadCounts?.news?.threadCount ?? 0);
  }

  private about(call: ThreadRequest, node: number) {
    const { username, login } = this.member;
    const { account, session, token } = login;
    return {
      client: `threads-${username}`,
      node,
      deadline: patience,
      token,
      call: { ...call, account, session },
    };
  }

  private async send(call: ThreadRequest, thread: number, text: string): Promise<number> {
    this.sent += 1;
    const target = { case: 'conversationId' as const, value: this.conversationId };
    const request = { target, text, clientMessageId: `thread-${this.sent}`, threadSeq: BigInt(thread) };
    const { sentAs = 0 } = await this.persist(call, async (node, options) => {
      const { message } = await node.call(MessageService.method.sendMessage, request, options);
      return { sentAs: Number(message?.seq) };
    });
    return sentAs;
  }

  private async change(
    call: ThreadRequest,
    attempt: (node: NodeConnection, options: CallOptions) => Promise<unknown>,
  ) {
    await this.persist(call, async (node, options) => attempt(node, options).then(() => ({})));
  }

  /** Records all attempts as one call. */
  private async persist(
    call: ThreadRequest,
    attempt: (node: NodeConnection, options: CallOptions) => Promise<ThreadResult>,
  ): Promise<ThreadResult> {
    const { recorder, random } = this;
    const { client, token, call: recorded } = this.about(call, -1);
    const id = recorder.begin(client, -1, recorded);
    for (let left = tries; ; left -= 1) {
      try {
        // Some attempts are given up at once, and may be applied later.
        const options = { token, deadline: random.chance(0.1) ? random.int(2, 30) : deadline };
        const result = await attempt(recorder.connection(random.int(0, recorder.nodeCount)), options);
        recorder.end(id, { outcome: 'ok', reason: '' }, result);
        return result;
      } catch (error) {
        const { reason } = endOf(error);
        if (left === 0 || reason === 'INTERNAL')
          throw new Error(`${call.op} fails: ${reason}`, { cause: error });
      }
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }
}
