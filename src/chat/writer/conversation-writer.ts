import { observeRevision } from '../../storage/kv/read-barrier.js';
import type { GroupOperation } from '../commits/groups/group-commit-builder.js';
import type { GroupRequest, GroupResult } from '../commits/groups/group-requests.js';
import type { GroupState } from '../commits/groups/group-state.js';
import { copyHeld } from '../commits/messages/held-messages.js';
import { HeldCopyOutdated, type LogState } from '../commits/messages/log-commit-builder.js';
import type { LogKind } from '../commits/messages/log-kind.js';
import type { LogOperation } from '../commits/messages/message-operations.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Message, TimeLimit } from '../context/types.js';
import { isRefusal } from '../errors/chat-error.js';
import type { Writer } from '../people/usernames.js';
import type { LegalHoldList } from '../service/legal-hold-list.js';
import type { ReplicaReader } from '../store-access/replica-reader.js';
import { sendOperation, type AppendRequest } from './append-request.js';
import { CachedLog, recognised } from './cached-log.js';
import { attempts, halves, type Queued } from './commit-queue.js';
import { ConversationExecutor, type WriterDependencies } from './conversation-executor.js';
import { deleteReactions } from './delete-reactions.js';
import type { EditOperation, Operation, ToggleOperation } from './forwarding/operation.js';
import { OperationRouter } from './operation-router.js';
import { WriterUsage } from './writer-usage.js';

export type GroupWriter = ConversationWriter<GroupState, GroupOperation>;

/**
 * The proxy through which this node's requests change one conversation. It passes each operation to an executor: in a
 * cluster to the one on the leader's node, otherwise to its own (docs/development/design/requests.md#one-writer-for-each-conversation). `Own`: the
 * operations that only this kind of conversation has.
 */
export class ConversationWriter<State extends LogState = LogState, Own extends Queued = LogOperation> {
  /** For operations that are not forwarded, and for those that other nodes have forwarded to this one. */
  readonly executor: ConversationExecutor<State, Own>;
  private readonly context: ChatContext;
  private readonly log: CachedLog<State>;
  private readonly usage: WriterUsage;
  /** Undefined where there is no node to forward to. */
  private readonly router: OperationRouter | undefined;

  constructor(
    parts: WriterDependencies,
    readonly conversationId: string,
    kind: LogKind<State, LogOperation | Own>,
    replica: ReplicaReader,
    onIdle: (writer: ConversationWriter<State, Own>) => void,
  ) {
    const { context, coordinator } = parts;
    this.context = context;
    this.log = new CachedLog(context, conversationId, kind, replica);
    this.usage = new WriterUsage(context, replica, () => onIdle(this));
    this.executor = new ConversationExecutor(parts, conversationId, kind, this.log, this.usage);
    this.router = coordinator.options.remote && new OperationRouter(conversationId, this.log, coordinator);
  }

  /** Approximate memory use in bytes. */
  get size(): number {
    return 2_500 + (this.log.index?.bytes ?? 0) + 800 * this.executor.cachedMessageCount;
  }

  /** What `state` returns if it needs no read. */
  get cachedState(): State | undefined {
    // A node that only forwards does not follow the head. It has to learn of the first message, though.
    return this.log.loaded?.head.seq ? this.log.loaded : undefined;
  }

  /** The conversation as this node last saw it; undefined when it does not exist. */
  async state(): Promise<State | undefined> {
    const { log } = this;
    return this.usage.run(
      async () => this.cachedState ?? (log.replica.revision > 0 ? log.load() : log.reload()),
    );
  }

  /** The conversation with everything that was acknowledged before the call. */
  async currentState(): Promise<State | undefined> {
    return this.usage.run(async () => this.log.reload());
  }

  /** Remembers a message from the feed, so that this node could recognize a retry of it. */
  follow(...message: Parameters<CachedLog['follow']>): void {
    this.log.follow(...message);
  }

  /** Does the same for the earlier messages, from the store. */
  async prepareTakeover(): Promise<void> {
    const { index } = this.log;
    await this.usage.run(async () => index?.extendTo(Math.max(index.last - recognised, 0) + 1));
  }

  /** Stores the message, or returns the copy that an earlier call stored. */
  append(request: AppendRequest): Promise<Message> {
    const { limit, turn } = request;
    const operation = sendOperation(request);
    return this.usage.runFor(operation, async () => {
      if (!this.router || operation.unavailable) {
        // Without its content it can only be a repetition, which a node that forwards finds in the current state.
        if (this.router) await this.log.reload();
        return await this.executor.append(operation, { limit, turn });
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
    return this.usage.run(async () => {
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
        const isTooLarge = isRefusal(error, 'DELETION_TOO_LARGE');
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
    return this.usage.runFor(operation, async () => this.submit(operation));
  }

  /** Adds or removes a reaction, a vote or a pin. */
  async toggle(operation: ToggleOperation): Promise<void> {
    await this.usage.run(async () => this.submit(operation));
  }

  /** Changes the members or threads of a group. */
  async request<R extends GroupRequest>(sender: Writer, request: R): Promise<GroupResult<R>> {
    return this.usage.run(async () => this.submit<GroupResult<R>>({ type: 'group', sender, request }));
  }

  private async submit<Result>(operation: Operation, limit?: TimeLimit): Promise<Result> {
    const locally = (unsure: boolean, release?: () => void) =>
      this.executor.execute(operation, { unsure, release, limit });
    const result = await (this.router?.route(operation, locally) ?? locally(false));
    observeRevision(this.log.replica.revision);
    return result as Result;
  }
}
