import { isEncrypted } from '../../model/content/encryption.js';
import { observeRevision } from '../../storage/kv/read-barrier.js';
import type { LogState } from '../commits/messages/log-commit-builder.js';
import type { LogKind } from '../commits/messages/log-kind.js';
import type { Append, Appended } from '../commits/messages/message-operations.js';
import type { Semaphore } from '../concurrency/semaphore.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Message, TimeLimit } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import { UnreadablePack } from '../errors/unreadable-pack.js';
import { annotationQueries, decodeAnnotations, withAnnotation } from '../message-log/annotations.js';
import { readMessages } from '../message-log/message-log.js';
import type { Writer } from '../people/usernames.js';
import { recognised, type CachedLog } from './cached-log.js';
import { attempts, queueFull, queueLimit, type CommitQueue } from './commit-queue.js';
import { NotApplied, type Fence } from './forwarding/fence.js';
import type { SendOperation } from './forwarding/operation.js';
import { isUrgent } from './is-urgent.js';
import type { SendTurn } from './send-order.js';

export type AppendOptions = {
  readonly limit?: TimeLimit | undefined;
  readonly turn?: SendTurn | undefined;
  /** Of a message that another node has forwarded. */
  readonly fence?: Fence | undefined;
  /** Called when the message gives up its place among those of its sender. */
  readonly release?: (() => void) | undefined;
};

/** Queues a message on this node, unless an earlier call has stored it (G3). */
export class MessageAppender<State extends LogState> {
  constructor(
    private readonly context: ChatContext,
    private readonly conversationId: string,
    private readonly kind: Pick<LogKind<State, Append>, 'read' | 'senderOf' | 'toMessage'>,
    private readonly log: CachedLog<State>,
    private readonly queue: Pick<CommitQueue<State, Append>, 'enqueue' | 'isFull'>,
    /** Shared by all writers of the node: limits how many searches through old messages run at once. */
    private readonly scans: Semaphore,
  ) {}

  /** Returns the new message, or the stored copy. An urgent message does without a quote or a thread that cannot be read. */
  async append(request: SendOperation, options: AppendOptions): Promise<Message> {
    try {
      return await this.appendAsIs(request, options);
    } catch (error) {
      if (!(error instanceof UnreadablePack) || !isUrgent(request)) throw error;
      return this.appendAsIs({ ...request, replyTo: 0, thread: 0, alsoToGroup: false }, options);
    }
  }

  private async appendAsIs(request: SendOperation, options: AppendOptions): Promise<Message> {
    for (let i = 0; i < attempts; i += 1) {
      const outcome = await this.tryAppend(request, options);
      if (outcome === 'again') continue;
      if ('message' in outcome) return outcome.message;
      observeRevision(this.log.replica.revision);
      return this.stored(outcome.sentAs, request);
    }
    throw new ChatError('CONTENDED');
  }

  private async tryAppend(request: SendOperation, options: AppendOptions): Promise<Appended> {
    const { log } = this;
    const { turn, fence } = options;
    const { knownSeq } = request;
    if (!fence && this.queue.isFull) throw queueFull();
    // Somebody who begins a conversation has just read that it does not exist. If it exists by now, the
    // commit fails. A node that forwards may have read a head without messages, which a block leaves.
    const isNew =
      request.opening && !log.loaded && !(fence && (await this.kind.read(log.replica, undefined)));
    let head = (isNew ? undefined : await log.load())?.head;
    if (knownSeq !== undefined && knownSeq > (head?.seq ?? 0)) {
      head = (await log.reload())?.head;
      if (knownSeq > (head?.seq ?? 0)) {
        // A concurrent call may have loaded an older state than the caller knows.
        if (knownSeq > ((await this.kind.read(this.context.store, log.loaded))?.head.seq ?? 0)) {
          throw new ChatError('KNOWN_SEQ_NOT_FOUND');
        }
        return 'again';
      }
    }
    let unsentBefore = 1;
    if (head && log.index && log.loaded) {
      const { index, loaded } = log;
      const from = Math.max(knownSeq ?? head.seq - recognised, 0) + 1;
      const near = Math.max(from, head.seq - recognised + 1);
      const findStored = async (method: 'findStored' | 'findReadable', to: number) =>
        index[method](from, to, await this.kind.senderOf(loaded, request.sender), request.clientMessageId);
      let sentAs: number | undefined;
      try {
        // Search the store before the index changes, so that no message is missed between the two.
        if (index.from > near) await index.extendTo(near);
        if (from < near)
          sentAs = await this.scan(async () => findStored('findStored', near), request, options);
        unsentBefore = near;
      } catch (error) {
        if (!(error instanceof UnreadablePack) || !isUrgent(request)) throw error;
        // A copy in an unreadable pack is missed: ringing twice is better than not ringing (G16).
        unsentBefore = index.from;
        sentAs = await findStored('findReadable', unsentBefore);
      }
      if (sentAs !== undefined) return { sentAs };
    }
    if (turn?.ready) await turn.ready;
    return await new Promise((resolve, reject) => {
      this.queue.enqueue({ ...request, unsentBefore, resolve, reject }, fence);
      turn?.leave();
    });
  }

  /** Runs a search beyond the index. */
  private async scan<T>(
    scan: () => Promise<T>,
    { escalation }: SendOperation,
    { limit, turn, fence, release }: AppendOptions,
  ): Promise<T> {
    // The search can outlast a forwarded operation.
    if (fence) throw new NotApplied('declined');
    if (!escalation && this.scans.waiting >= queueLimit) throw queueFull();
    // This search can take long and waits for its turn. It only matters for repeated messages, so this
    // call gives up its position in the session's order.
    limit?.pause();
    turn?.leave();
    release?.();
    try {
      // Urgent messages have a rate limit of their own.
      return await (escalation ? scan() : this.scans.run(scan));
    } finally {
      limit?.resume();
    }
  }

  private async stored(seq: number, { sender, text, forwardedFrom }: SendOperation): Promise<Message> {
    // The message is stored, maybe by this call.
    const found = await afterCommit(async () => this.readStored(seq, sender));
    if (!found) throw new ChatError('CONVERSATION_NOT_FOUND');
    const { record } = found.stored;
    // If the text was edited since, here or in the forwarded original, only the id identifies the message.
    const isChanged = record.editTime > 0 || (forwardedFrom !== null && record.forwardedFrom !== null);
    // Each attempt to send an encrypted message has another ciphertext, so its client compares the texts.
    if (record.text !== null && record.text !== text && !isChanged && !isEncrypted(this.conversationId))
      throw new ChatError('CLIENT_MESSAGE_ID_REUSED');
    return found.message;
  }

  /** Includes edits, reactions and pins, because clients replace their copy with this message. */
  private async readStored(seq: number, { accountId }: Writer) {
    const { context, conversationId: id } = this;
    const queries = annotationQueries(id, accountId, seq, seq + 1);
    const { messages, beside } = await readMessages(context.store, [{ id, from: seq }], queries);
    const [[stored] = []] = messages;
    const state = await this.log.load();
    if (!stored || !state) return undefined;
    const { bySeq, own } = await decodeAnnotations(context.store, queries, beside);
    return {
      stored,
      message: withAnnotation(await this.kind.toMessage(state, stored), bySeq.get(seq), own),
    };
  }
}
