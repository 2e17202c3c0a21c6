import { resetBarrier } from '../../storage/kv/read-barrier.js';
import { ChatError } from '../errors/chat-error.js';
import type { CachedLog } from './cached-log.js';
import { queueFull, queueLimit } from './commit-queue.js';
import type { Operation } from './forwarding/operation.js';
import type { RemoteWriter } from './forwarding/remote-writer.js';
import { SenderQueue, localPath, type Path } from './forwarding/sender-queue.js';
import type { WriterCoordinator } from './forwarding/writer-coordinator.js';

/** How often an operation is forwarded before this node commits it. */
const maxForwards = 5;

/** `unsure`: an earlier attempt may have been applied. `release` lets the sender's later operations pass. */
type ExecuteLocally = (unsure: boolean, release: () => void) => Promise<unknown>;

/** Forwards the operations on one conversation to the writer, and executes them here if that fails. */
export class OperationRouter {
  private readonly senders = new Map<string, SenderQueue>();
  private started = 0;
  private pending = 0;

  constructor(
    private readonly conversationId: string,
    private readonly log: Pick<CachedLog, 'epoch' | 'raiseEpoch' | 'invalidate'>,
    private readonly coordinator: WriterCoordinator,
  ) {}

  /** Returns the operation's result. Operations of one sender are applied in the order of these calls. */
  async route(operation: Operation, executeLocally: ExecuteLocally): Promise<unknown> {
    if (this.pending >= queueLimit) throw queueFull();
    const sender = operation.sender?.accountId ?? '';
    const queue = this.senders.get(sender) ?? new SenderQueue();
    this.senders.set(sender, queue);
    this.pending += 1;
    this.started += 1;
    const position = this.started;
    try {
      return await this.attempts(operation, executeLocally, queue, position);
    } finally {
      this.pending -= 1;
      queue.leave(position);
      if (this.senders.get(sender)?.isEmpty) this.senders.delete(sender);
    }
  }

  private async attempts(
    operation: Operation,
    executeLocally: ExecuteLocally,
    queue: SenderQueue,
    position: number,
  ): Promise<unknown> {
    const { conversationId, log, coordinator } = this;
    const failed: RemoteWriter[] = [];
    let forwards = 0;
    let unsure = false;
    const choose = (): Path => {
      const writer = forwards < maxForwards ? coordinator.remote(failed) : undefined;
      return writer && !failed.includes(writer) ? { writer, epoch: log.epoch } : localPath;
    };
    try {
      for (; ; forwards += 1) {
        const { writer, epoch } = await queue.enter(position, choose);
        // Without an id to tell that it was applied, a retry could undo the sender's next operation.
        if (unsure && queue.lastDone > position && !hasId(operation)) throw new ChatError('OUTCOME_UNKNOWN');
        if (!writer) return await executeLocally(unsure, () => queue.leave(position));
        const outcome = await writer.forward({ conversationId, operation, epoch, unsure });
        coordinator.options.onForwarded?.(outcome.status);
        log.invalidate(outcome.revision);
        log.raiseEpoch(outcome.epoch);
        if (outcome.status === 'done') {
          queue.lastDone = Math.max(queue.lastDone, position);
          return outcome.result;
        }
        if (outcome.status === 'refused') throw outcome.error;
        if (outcome.status !== 'fenced') failed.push(writer);
        if (outcome.status === 'unknown') {
          unsure = true;
          // The next commit stores the epoch, so the retry is also the fence against the first attempt.
          log.raiseEpoch(epoch + 1);
          resetBarrier();
        }
      }
    } catch (cause) {
      throw unsure ? new ChatError('OUTCOME_UNKNOWN', { cause }) : cause;
    }
  }
}

function hasId({ type }: Operation): boolean {
  return type === 'append' || type === 'edit';
}
