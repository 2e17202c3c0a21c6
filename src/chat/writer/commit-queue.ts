import type { AmendmentRule } from '../commits/messages/amendment.js';
import { changesUrgent, type Append, type LogOperation } from '../commits/messages/message-operations.js';
import { SharedBarrier, outsideRequest, resetBarrier } from '../../storage/kv/read-barrier.js';
import { StoreError, isOutOfSpace } from '../../storage/kv/store-error.js';
import type { Check } from '../../storage/kv/store.js';
import { fitsInCommit } from '../../storage/kv/validate.js';
import type { LogState } from '../commits/messages/log-commit-builder.js';
import type { LogKind } from '../commits/messages/log-kind.js';
import { nothingReferenced, readReferenced } from '../commits/messages/referenced-messages.js';
import type { ChatContext } from '../context/chat-context.js';
import { ChatError } from '../errors/chat-error.js';
import { UnreadablePack } from '../errors/unreadable-pack.js';
import { reserveShares } from '../store-access/reserve-shares.js';
import { firstState, nextState, stepWithoutCommit } from './batch-state.js';
import { recognised, type CachedLog } from './cached-log.js';
import { NotApplied, type Fence } from './forwarding/fence.js';
import type { WriterCoordinator } from './forwarding/writer-coordinator.js';
import { isUrgent } from './is-urgent.js';
import { RecentMessages } from './recent-messages.js';

/** Operations on one conversation that the clients of one node can have waiting. */
export const queueLimit = 1_000;
export const attempts = 50;
const batchOperations = 480;
const batchBytes = 900_000;

export function queueFull(): ChatError {
  return new ChatError('SEND_QUEUE_FULL', { retryDelay: 1_000 });
}

/** The operations need more writes or bytes than a commit can have. Only deletions and imports can, alone. */
export class CommitTooLarge extends ChatError {
  constructor() {
    super('DELETION_TOO_LARGE');
  }
}

/** What all operations in a queue have. */
export type Queued = {
  readonly type: string;
  readonly usesReserve?: boolean | undefined;
  readonly reject: (error: unknown) => void;
};

/**
 * `operations`: those without an outcome yet. `unknown`: the error of a commit that may have applied them. It turns
 * later refusals into unknown outcomes, and has no effect on the batch's state.
 */
type Batch<Operation> = { operations: readonly Operation[]; unknown: StoreError | undefined };

/**
 * Appends to the log of one conversation. All waiting operations go into one commit, which checks the
 * revision of the conversation's head. If another writer has committed first, on this or another node, the
 * commit fails and is built again on the new head. The same check makes a retry safe after a commit with an
 * unknown outcome: at most one of two commits on the same head is applied, and if it was the first, its
 * messages are found by their ids.
 */
export class CommitQueue<State extends LogState, Operation extends Queued> {
  readonly recent = new RecentMessages();
  private readonly queue: Operation[] = [];
  private readonly barrier = new SharedBarrier();
  /** Of the operations that other nodes have forwarded. */
  private readonly fences = new WeakMap<Operation, Fence>();
  /** Operations in the queue that no other node has forwarded. */
  private own = 0;
  private running = false;

  constructor(
    private readonly context: ChatContext,
    private readonly conversationId: string,
    private readonly kind: LogKind<State, Operation>,
    private readonly log: CachedLog<State>,
    private readonly coordinator: WriterCoordinator,
    private readonly amendmentRule: AmendmentRule,
  ) {}

  get isFull(): boolean {
    return this.own >= queueLimit;
  }

  /** `fence`: of a forwarded operation. The node that has forwarded it has applied the queue's limit. */
  enqueue(operation: Operation, fence?: Fence): void {
    if (fence) {
      // A malformed operation throws here, for its sender alone, and not in the loop that serves all.
      this.kind.weigh(operation);
      this.fences.set(operation, fence);
    } else if (this.isFull) {
      operation.reject(queueFull());
      return;
    } else this.own += 1;
    this.queue.push(operation);
    this.barrier.join();
    if (this.running) return;
    this.running = true;
    // The loop serves many calls, and must not read by the barrier of the first.
    void outsideRequest(() => this.run());
  }

  private async run(): Promise<void> {
    const { coordinator, log } = this;
    // Let other calls of this turn of the event loop join the same commit.
    await Promise.resolve();
    while (this.queue.length > 0) {
      const pause = coordinator.pause(this.conversationId);
      if (pause) log.invalidate(await pause);
      else if (coordinator.remote()) log.invalidate();
      const batch = this.takeBatch();
      if (batch.length > 0) await this.writeOrReject(batch);
    }
    this.running = false;
  }

  private async writeOrReject(operations: readonly Operation[]): Promise<void> {
    const batch: Batch<Operation> = { operations, unknown: undefined };
    try {
      await this.barrier.run(() => this.write(batch));
    } catch (error) {
      // After a commit with an unknown outcome, every error means an unknown outcome.
      const cause = batch.unknown;
      await this.recover(batch.operations, cause ? new ChatError('OUTCOME_UNKNOWN', { cause }) : error);
    }
  }

  private async recover(batch: readonly Operation[], error: unknown): Promise<void> {
    if (error instanceof CommitTooLarge && batch.length > 1) {
      for (const half of halves(batch)) await this.writeOrReject(half);
      return;
    }
    if (error instanceof UnreadablePack) return this.writeUrgentAlone(batch, error);
    this.log.clear();
    // In a full store, continue with the operations that may use more of the reserve.
    const refused = isOutOfSpace(error) ? this.reserveShare(batch) : 1;
    const rest = batch.filter((operation) => this.reserveShare([operation]) > refused);
    for (const operation of batch) if (!rest.includes(operation)) this.fail(operation, error);
    if (rest.length > 0) await this.writeOrReject(rest);
  }

  /** The share of a full store's reserve that all of these operations may use. */
  private reserveShare(operations: readonly Operation[]): number {
    let least = 1;
    for (const operation of operations) {
      if (operation.usesReserve || this.kind.frees(operation)) continue;
      if (!isUrgent(operation)) return 0;
      least = reserveShares.page;
    }
    return least;
  }

  /**
   * One operation that needs an unreadable pack must not fail the urgent ones beside it. The others fail together, which
   * keeps their order. The cached log is still right, and its index could not be read again now.
   */
  private async writeUrgentAlone(batch: readonly Operation[], error: UnreadablePack): Promise<void> {
    for (const operation of batch.filter(isUrgent)) {
      if (batch.length > 1) await this.writeOrReject([operation]);
      // Without a new epoch, which would fence the appender's next attempt.
      else operation.reject(error);
    }
    for (const operation of batch) if (!isUrgent(operation)) this.fail(operation, error);
  }

  /** A forwarded operation will be retried, so those that were forwarded after it must not be applied first (G4). */
  private fail(operation: Operation, error: unknown): void {
    const fence = this.fences.get(operation);
    if (fence) this.log.raiseEpoch(fence.epoch + 1);
    operation.reject(error);
  }

  private takeBatch(): Operation[] {
    let operations = 0;
    let bytes = 0;
    let count = 0;
    for (const operation of this.queue) {
      const weight = this.kind.weigh(operation);
      operations += weight.operations;
      bytes += weight.bytes;
      if (count > 0 && (operations > batchOperations || bytes > batchBytes)) break;
      count += 1;
    }
    const batch = this.queue.splice(0, count);
    this.own -= batch.filter((operation) => !this.fences.has(operation)).length;
    return batch.filter((operation) => this.passesFence(operation, false));
  }

  /** Makes attempts until the operations have their outcomes. batch-state.ts has the states and transitions. */
  private async write(batch: Batch<Operation>): Promise<void> {
    const { context, conversationId, kind, log, coordinator } = this;
    let state = firstState(!log.loaded && batch.operations.every(isOpening));
    let conflicts = 0;
    for (let i = 0; i < attempts; i += 1) {
      const loaded = state.head === 'absent' ? undefined : await log.load();
      if (state.head === 'cached' && !loaded) state = nextState(state, 'readHead');
      // The feed may replace the log's index meanwhile.
      const { index } = log;
      const extending = this.reachBack(index, batch.operations);
      if (extending) await extending;
      const known = batch.operations.filter(isOfMessages);
      const named =
        state.messages === 'fresh'
          ? await readReferenced(context.store, conversationId, known)
          : (this.recent.named(known, loaded?.revision) ??
            (await readReferenced(context.store, conversationId, known, loaded?.revision)));
      const unsure = batch.unknown !== undefined;
      const possible = await kind.prepare(loaded, batch.operations, named, unsure);
      batch.operations = possible.filter((operation) => this.passesFence(operation, unsure));
      if (batch.operations.length === 0) return;
      const draft = kind.draft(loaded, {
        conversationId,
        index,
        named,
        now: context.now(),
        amendmentRule: this.amendmentRule,
        unsure,
      });
      for (const operation of batch.operations) draft.add(operation);
      // A full disk must not turn a repetition into a refusal, only because the epoch has to be stored.
      const reserve = !draft.changed || this.reserveShare(batch.operations);
      draft.raiseEpoch(log.epoch);
      if (!draft.changed) {
        const usesMessages = named !== nothingReferenced;
        const step = stepWithoutCommit(state, usesMessages, kind.answersByCurrentState(loaded));
        if (step === 'settle') return draft.settle();
        if (step === 'readHead') await log.reload();
        state = nextState(state, step);
        continue;
      }
      const checks: Check[] = [{ key: kind.headKey, revision: loaded?.revision ?? null }];
      const writes = draft.finish();
      if (!fitsInCommit({ checks, writes })) throw new CommitTooLarge();
      const begin = performance.now();
      try {
        const result = await context.store.commit({ checks, writes, reserve });
        coordinator.options.onCommit?.(result.ok ? 'applied' : 'conflict');
        if (result.ok) {
          coordinator.noteCommit(conversationId, result.revision);
          this.recent.adopt(draft, loaded?.revision, result.revision);
          log.adopt(draft.state(result.revision), draft.appended);
          return draft.settle();
        }
        conflicts += 1;
        await this.afterConflict(conflicts, performance.now() - begin);
      } catch (error) {
        if (!(error instanceof StoreError) || error.code !== 'UNKNOWN_OUTCOME') throw error;
        coordinator.options.onCommit?.('unknown');
        batch.unknown ??= error;
        if (i >= 3) break;
      }
      await log.reload();
      state = nextState(state, 'readHead');
    }
    throw new ChatError('CONTENDED');
  }

  /** Rejects a forwarded operation that may no longer be applied. */
  private passesFence(operation: Operation, unsure: boolean): boolean {
    const fence = this.fences.get(operation);
    if (!fence || (fence.epoch >= this.log.epoch && !fence.isExpired())) return true;
    const status = fence.isExpired() ? 'declined' : 'fenced';
    this.fail(operation, unsure ? new ChatError('OUTCOME_UNKNOWN') : new NotApplied(status));
    return false;
  }

  private async afterConflict(conflicts: number, commitTime: number): Promise<void> {
    const { coordinator, conversationId } = this;
    // The first conflict may only mean an old cache, except on a node that forwards: it has just read the state. During
    // a pause the losers race each other, and asking after each loss would put a node behind.
    const first = coordinator.remote() ? 1 : 2;
    const isDue = conflicts % 3 === first;
    if (!isDue || !coordinator.options.remote) return;
    await coordinator.requestYield(conversationId, commitTime);
    // The other node may have had one more commit in flight.
    resetBarrier();
  }

  /**
   * Extends an index that was rebuilt after a failure as far back as the waiting messages need. Otherwise
   * they would have to search again and leave their turns, and later messages of the same session would
   * overtake them (G4).
   */
  private reachBack(index: CachedLog['index'], batch: readonly Operation[]): Promise<void> | undefined {
    if (!index) return undefined;
    let from = index.from;
    for (const operation of batch) {
      if (isAppend(operation) && index.from - operation.unsentBefore <= 2 * recognised)
        from = Math.min(from, operation.unsentBefore);
    }
    return from < index.from ? index.extendTo(from) : undefined;
  }
}

export function halves<T>(all: readonly T[]): readonly (readonly T[])[] {
  const middle = Math.ceil(all.length / 2);
  return [all.slice(0, middle), all.slice(middle)];
}

function isAppend<T extends Queued>(operation: T): operation is T & Append {
  return operation.type === 'append';
}

function isOpening(operation: Queued): boolean {
  return isAppend(operation) && operation.opening !== undefined;
}

/** Operations that every kind of conversation supports. */
function isOfMessages<T extends Queued>(operation: T): operation is T & LogOperation {
  return (
    ['append', 'delete', 'edit', 'react', 'vote', 'closePoll', 'amend', 'pin'].includes(operation.type) ||
    changesUrgent(operation)
  );
}
