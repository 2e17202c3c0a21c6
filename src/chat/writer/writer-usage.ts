import { observeRevision, resetBarrier } from '../../storage/kv/read-barrier.js';
import type { ChatContext } from '../context/chat-context.js';
import { isRefusal } from '../errors/chat-error.js';
import type { ReplicaReader } from '../store-access/replica-reader.js';
import type { Queued } from './commit-queue.js';
import { isUrgent } from './is-urgent.js';

/** Runs the requests that use one conversation's writer, and reports when the last one has ended. */
export class WriterUsage {
  private users = 0;

  constructor(
    private readonly context: ChatContext,
    private readonly replica: ReplicaReader,
    private readonly onIdle: () => void,
  ) {}

  /** The commits happen outside the request, so the request's later reads have to be told of them. */
  async run<T>(action: () => Promise<T>): Promise<T> {
    this.users += 1;
    try {
      return await action();
    } catch (error) {
      if (isRefusal(error, 'OUTCOME_UNKNOWN')) resetBarrier();
      throw error;
    } finally {
      observeRevision(this.replica.revision);
      this.users -= 1;
      if (this.users === 0) this.onIdle();
    }
  }

  /** As `run`, with priority if the operation is urgent. */
  runFor<T>(operation: Pick<Queued, 'type'>, action: () => Promise<T>): Promise<T> {
    const { prioritize } = this.context;
    return prioritize && isUrgent(operation) ? prioritize(() => this.run(action)) : this.run(action);
  }
}
