import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import type { GroupRequest } from '../commits/groups/group-requests.js';
import type { AmendmentRule } from '../commits/messages/amendment.js';
import type { LogState } from '../commits/messages/log-commit-builder.js';
import type { LogKind } from '../commits/messages/log-kind.js';
import type { ChangedMessage, Escalate, LogOperation } from '../commits/messages/message-operations.js';
import type { Semaphore } from '../concurrency/semaphore.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Message } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import { withAnnotation } from '../message-log/annotations.js';
import type { Writer } from '../people/usernames.js';
import type { CachedLog } from './cached-log.js';
import { CommitQueue, type Queued } from './commit-queue.js';
import { NotApplied, outcomeOf, type Fence } from './forwarding/fence.js';
import type { EditOperation, Operation, SendOperation } from './forwarding/operation.js';
import type { ForwardedOperation, ForwardedOutcome, Outcome } from './forwarding/remote-writer.js';
import type { WriterCoordinator } from './forwarding/writer-coordinator.js';
import { MessageAppender, type AppendOptions } from './message-appender.js';
import type { SendOrder } from './send-order.js';
import type { WriterUsage } from './writer-usage.js';

/** `unsure`: an attempt on another path may have applied the operation. */
export type Attempt = AppendOptions & { readonly unsure: boolean };

/** What the writers of a node share. */
export type WriterDependencies = {
  readonly context: ChatContext;
  readonly coordinator: WriterCoordinator;
  readonly scans: Semaphore;
  readonly amendmentRule: AmendmentRule;
  /** Keeps the order in which a sender's messages were routed to this node. */
  readonly order: SendOrder;
  readonly changeGroup: (id: string, by: Writer, request: GroupRequest, attempt: Attempt) => Promise<unknown>;
};

/**
 * Commits operations to one conversation on this node: the node's own, and those that other nodes have forwarded. It
 * never forwards. `Own`: the operations that only this kind of conversation has.
 */
export class ConversationExecutor<State extends LogState, Own extends Queued> {
  private readonly queue: CommitQueue<State, LogOperation | Own>;
  private readonly appender: MessageAppender<State>;

  constructor(
    private readonly parts: WriterDependencies,
    private readonly conversationId: string,
    private readonly kind: LogKind<State, LogOperation | Own>,
    private readonly log: CachedLog<State>,
    private readonly usage: WriterUsage,
  ) {
    const { context, coordinator, scans } = parts;
    this.queue = new CommitQueue(context, conversationId, kind, log, coordinator, parts.amendmentRule);
    this.appender = new MessageAppender(context, conversationId, kind, log, this.queue, scans);
  }

  get cachedMessageCount(): number {
    return this.queue.recent.size;
  }

  /** Stores a message that was not routed. The turn in `options` keeps its sender's order. */
  append(operation: SendOperation, options: AppendOptions): Promise<Message> {
    return this.appender.append(operation, options);
  }

  /** Is not forwarded: the job that escalates runs on the node that writes. */
  async escalate(seq: number, change: Escalate['change']): Promise<void> {
    const operation = { type: 'escalate', seq, change } as const;
    await this.usage.runFor(operation, async () =>
      this.change((done, reject) => ({ ...operation, resolve: () => done(undefined), reject })),
    );
  }

  /**
   * Commits an operation on this node, without forwarding it. A busy writer on another node has to pause for that, so
   * it suits rare operations, such as a block or a change of settings. `create` makes the operation.
   */
  async change<T>(
    create: (resolve: (outcome: T) => void, reject: (error: unknown) => void) => LogOperation | Own,
    fence?: Fence,
  ): Promise<T> {
    return this.usage.run(
      async () =>
        new Promise<T>((resolve, reject) => {
          this.queue.enqueue(create(resolve, reject), fence);
        }),
    );
  }

  /** As `ExecuteForwarded`. */
  async executeForwarded(
    { operation, epoch, unsure }: ForwardedOperation,
    isExpired: () => boolean,
  ): Promise<ForwardedOutcome> {
    const { log } = this;
    log.raiseEpoch(epoch);
    const attempt = { unsure, fence: { epoch, isExpired } };
    // The node that gets an unexpected error retries by itself, and logs the error if it comes again.
    const outcome = await withReadBarrier(() =>
      this.usage.runFor(operation, () => this.execute(operation, attempt)),
    ).then((result): Outcome => ({ status: 'done', result }), outcomeOf);
    return { ...outcome, epoch: log.epoch, revision: log.replica.revision };
  }

  /** Executes an operation that this node or another has routed here. */
  execute(operation: Operation, attempt: Attempt): Promise<unknown> {
    const { fence } = attempt;
    switch (operation.type) {
      case 'append':
        return this.executeSend(operation, attempt);
      case 'edit':
      case 'closePoll':
      case 'amend':
      case 'answerUrgent':
        return this.executeEdit(operation, fence);
      case 'delete': {
        const kept = new Map(operation.kept);
        return this.change((resolve, reject) => ({ ...operation, kept, resolve, reject }), fence);
      }
      case 'react':
      case 'vote':
      case 'pin':
        return this.change(
          (done, reject) => ({ ...operation, resolve: () => done(undefined), reject }),
          fence,
        );
      case 'group':
        return this.parts.changeGroup(this.conversationId, operation.sender, operation.request, attempt);
    }
  }

  private async executeSend(operation: SendOperation, attempt: Attempt): Promise<Message> {
    const turn = this.parts.order.enter(`${this.conversationId} ${operation.sender.accountId}`);
    try {
      return await this.appender.append(operation, {
        limit: attempt.limit,
        fence: attempt.fence,
        release: attempt.release,
        turn,
      });
    } catch (error) {
      // The other node will retry it, and the sender's later messages have to wait for that.
      if (attempt.fence && !(error instanceof NotApplied) && outcomeOf(error).status !== 'refused')
        this.log.raiseEpoch(attempt.fence.epoch + 1);
      throw error;
    } finally {
      turn.leave();
    }
  }

  private async executeEdit(operation: EditOperation, fence: Fence | undefined): Promise<Message> {
    const { stored, annotation, own } = await this.change<ChangedMessage>(
      (resolve, reject) => ({ ...operation, resolve, reject }),
      fence,
    );
    const reacted = new Set(own.map((emoji) => `${stored.seq} ${emoji}`));
    return afterCommit(async () => {
      const state = await this.log.load();
      if (!state) throw new ChatError('CONVERSATION_NOT_FOUND');
      return withAnnotation(await this.kind.toMessage(state, stored), annotation, reacted);
    });
  }
}
