import { observeRevision, resetBarrier, withReadBarrier } from '../../storage/kv/read-barrier.js';
import type { GroupRequest, GroupResult } from '../commits/groups/group-requests.js';
import { copyHeld } from '../commits/messages/held-messages.js';
import { HeldCopyOutdated } from '../commits/messages/log-commit-builder.js';
import type { LogState } from '../commits/messages/log-commit-builder.js';
import type { LogKind } from '../commits/messages/log-kind.js';
import type { ChangedMessage, Escalate, LogOperation } from '../commits/messages/message-operations.js';
import type { Semaphore } from '../concurrency/semaphore.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Message, TimeLimit } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import { withAnnotation } from '../message-log/annotations.js';
import type { Writer } from '../people/usernames.js';
import type { LegalHoldList } from '../service/legal-hold-list.js';
import type { ReplicaReader } from '../store-access/replica-reader.js';
import { sendOperation } from './append-request.js';
import type { AppendRequest } from './append-request.js';
import { CachedLog } from './cached-log.js';
import { CommitQueue, attempts, halves } from './commit-queue.js';
import type { Queued } from './commit-queue.js';
import { deleteReactions } from './delete-reactions.js';
import { NotApplied, outcomeOf } from './forwarding/fence.js';
import type { Fence } from './forwarding/fence.js';
import type { EditOperation, Operation, SendOperation, ToggleOperation } from './forwarding/operation.js';
import type { ForwardedOperation, ForwardedOutcome, Outcome } from './forwarding/remote-writer.js';
import type { WriterCoordinator } from './forwarding/writer-coordinator.js';
import { isUrgent } from './is-urgent.js';
import { MessageAppender } from './message-appender.js';
import type { AppendOptions } from './message-appender.js';
import { OperationRouter } from './operation-router.js';
import type { SendOrder } from './send-order.js';

/** `unsure`: an attempt on another path may have applied the operation. */
export type Attempt = AppendOptions & { readonly unsure: boolean };

/** What the writers of a node share. */
export type WriterDependencies = {
  readonly context: ChatContext;
  readonly coordinator: WriterCoordinator;
  readonly scans: Semaphore;
  /** Keeps the order in which a sender's messages were routed to this node. */
  readonly order: SendOrder;
  readonly changeGroup: (id: string, by: Writer, request: GroupRequest, attempt: Attempt) => Promise<unknown>;
};

/**
 * Changes one conversation. In a cluster it forwards the operations to the leader's node, where the same class
 * executes them (docs/development/decisions/one-writer.md). `Own`: the operations that only this kind of conversation has.
 */
export class ConversationWriter<State extends LogState = LogState, Own extends Queued = LogOperation> {
  private readonly context: ChatContext;
  private readonly log: CachedLog<State>;
  private readonly queue: CommitQueue<State, LogOperation | Own>;
  private readonly appender: MessageAppender<State>;
  /** Undefined where there is no node to forward to. */
  private readonly router: OperationRouter | undefined;
  private users = 0;

  constructor(
    private readonly parts: WriterDependencies,
    readonly conversationId: string,
    private readonly kind: LogKind<State, LogOperation | Own>,
    replica: ReplicaReader,
    private readonly onIdle: (writer: ConversationWriter<State, Own>) => void,
  ) {
    const { context, coordinator, scans } = parts;
    this.context = context;
    this.log = new CachedLog(context, conversationId, kind, replica);
    this.queue = new CommitQueue(context, conversationId, kind, this.log, coordinator);
    this.appender = new MessageAppender(context, conversationId, kind, this.log, this.queue, scans);
    this.router = coordinator.options.remote && new OperationRouter(conversationId, this.log, coordinator);
  }

  /** Approximate memory use, counted in index entries. */
  get size(): number {
    // A recent message takes about as much memory as 8 index entries, and a writer without any as 20.
    return 20 + (this.log.index?.size ?? 0) + 8 * this.queue.recent.size;
  }

  /** What `state` returns if it needs no read. */
  get cachedState(): State | undefined {
    // A node that only forwards does not follow the head. It has to learn of the first message, though.
    return this.log.loaded?.head.seq ? this.log.loaded : undefined;
  }

  /** The conversation as this node last saw it; undefined when it does not exist. */
  async state(): Promise<State | undefined> {
    const { log } = this;
    return this.using(async () => this.cachedState ?? (log.replica.revision > 0 ? log.load() : log.reload()));
  }

  /** The conversation with everything that was acknowledged before the call. */
  async currentState(): Promise<State | undefined> {
    return this.using(async () => this.log.reload());
  }

  /** Stores the message, or returns the copy that an earlier call stored. */
  append(request: AppendRequest): Promise<Message> {
    const { limit, turn } = request;
    const operation = sendOperation(request);
    return this.usingFor(operation, async () => {
      if (!this.router || operation.unavailable) {
        // Without its content it can only be a repetition, which a node that forwards finds in the current state.
        if (this.router) await this.log.reload();
        return await this.appender.append(operation, { limit, turn });
      }
      if (turn?.ready) await turn.ready;
      const sent = this.submit<Message>(operation, limit);
      turn?.leave();
      return await sent;
    });
  }

  /**
   * Deletes messages for everyone: all of them or none. `sender`: the person who asks for it; undefined
   * permits other people's messages. `holds`: the legal holds, read after the call began; default: they are read here.
   */
  async delete(sender: Writer | undefined, seqs: readonly number[], holds?: LegalHoldList): Promise<void> {
    return this.using(async () => {
      const reacted = await this.tryToDelete(sender, [...new Set(seqs)], holds);
      // The messages are deleted even if this fails. Repeating the call removes the remaining reactions.
      await deleteReactions(this.context.store, this.conversationId, reacted).catch((error: unknown) => {
        this.context.logger.warn({ err: error }, 'reactions to deleted messages could not be removed');
      });
    });
  }

  private async tryToDelete(
    sender: Writer | undefined,
    seqs: readonly number[],
    holds?: LegalHoldList,
  ): Promise<readonly number[]> {
    for (let i = 1; ; i += 1) {
      const kept = await copyHeld(this.context.store, this.conversationId, seqs, i === 1 ? holds : undefined);
      try {
        return await this.submit<readonly number[]>({ type: 'delete', sender, seqs, kept: [...kept] });
      } catch (error) {
        const isTooLarge = error instanceof ChatError && error.reason === 'DELETION_TOO_LARGE';
        // The service's own deletions need not be made at once.
        if (isTooLarge && !sender && seqs.length > 1) {
          const [first = [], second = []] = halves(seqs);
          return [...(await this.tryToDelete(sender, first)), ...(await this.tryToDelete(sender, second))];
        }
        if (!(error instanceof HeldCopyOutdated) || i === attempts) throw error;
      }
    }
  }

  /** Edits a message, closes its poll or answers its urgency. Returns the message after that. */
  async edit(operation: EditOperation): Promise<Message> {
    return this.usingFor(operation, async () => this.submit(operation));
  }

  /** Is not forwarded: the job that escalates runs on the node that writes. */
  async escalate(seq: number, change: Escalate['change']): Promise<void> {
    const operation = { type: 'escalate', seq, change } as const;
    await this.usingFor(operation, async () =>
      this.change((done, reject) => ({ ...operation, resolve: () => done(undefined), reject })),
    );
  }

  /** Adds or removes a reaction, a vote or a pin. */
  async toggle(operation: ToggleOperation): Promise<void> {
    await this.using(async () => this.submit(operation));
  }

  /** Changes the members or threads of a group. */
  async request<R extends GroupRequest>(sender: Writer, request: R): Promise<GroupResult<R>> {
    return this.using(async () => this.submit<GroupResult<R>>({ type: 'group', sender, request }));
  }

  /**
   * Commits an operation on this node, without forwarding it. A busy writer on another node has to pause for that, so
   * it suits rare operations, such as a block or a change of settings. `create` makes the operation.
   */
  async change<T>(
    create: (resolve: (outcome: T) => void, reject: (error: unknown) => void) => LogOperation | Own,
    fence?: Fence,
  ): Promise<T> {
    return this.using(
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
      this.usingFor(operation, () => this.execute(operation, attempt)),
    ).then((result): Outcome => ({ status: 'done', result }), outcomeOf);
    return { ...outcome, epoch: log.epoch, revision: log.replica.revision };
  }

  private async submit<Result>(operation: Operation, limit?: TimeLimit): Promise<Result> {
    const locally = (unsure: boolean, release?: () => void) =>
      this.execute(operation, { unsure, release, limit });
    const result = await (this.router?.route(operation, locally) ?? locally(false));
    observeRevision(this.log.replica.revision);
    return result as Result;
  }

  private execute(operation: Operation, attempt: Attempt): Promise<unknown> {
    const { fence } = attempt;
    switch (operation.type) {
      case 'append':
        return this.executeSend(operation, attempt);
      case 'edit':
      case 'closePoll':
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

  private usingFor<T>(operation: Pick<Queued, 'type'>, action: () => Promise<T>): Promise<T> {
    const { prioritize } = this.context;
    return prioritize && isUrgent(operation) ? prioritize(() => this.using(action)) : this.using(action);
  }

  /** The commits happen outside the call, so the call's later reads have to be told of them. */
  private async using<T>(action: () => Promise<T>): Promise<T> {
    this.users += 1;
    try {
      return await action();
    } catch (error) {
      if (error instanceof ChatError && error.reason === 'OUTCOME_UNKNOWN') resetBarrier();
      throw error;
    } finally {
      observeRevision(this.log.replica.revision);
      this.users -= 1;
      if (this.users === 0) this.onIdle(this);
    }
  }
}
