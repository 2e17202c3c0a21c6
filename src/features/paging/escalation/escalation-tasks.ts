import type { ChatContext } from '../../../chat/context/chat-context.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import type { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import { retryDelays } from '../../messaging/notifications/pager.js';

/** Milliseconds between the runs of the escalation job. */
export const runInterval = 500;

/** The work that the escalation job has started. Each task is retried for as long as this node leads. */
export class EscalationTasks {
  private readonly running = new Map<string, Promise<boolean>>();

  /** `onAbandoned`: a task has ended unfinished, because this node has stopped leading. */
  constructor(
    private readonly context: ChatContext,
    readonly job: SingletonJob,
    private readonly onAbandoned: () => void,
  ) {}

  async ended(): Promise<void> {
    while (this.running.size > 0) await Promise.all(this.running.values());
  }

  /** False if the task is running already. */
  spawn(name: string, work: (isLast: boolean) => Promise<boolean>): boolean {
    if (this.running.has(name)) return false;
    this.running.set(
      name,
      this.retry(work).finally(() => this.running.delete(name)),
    );
    return true;
  }

  /** False if this node stops leading first. Only a channel's failures use up retries; the store's do not. */
  async retry(work: (isLast: boolean) => Promise<boolean>): Promise<boolean> {
    const { context } = this;
    let hasWarned = false;
    for (let failures = 0; this.job.mayContinue;) {
      const delay = retryDelays[failures];
      try {
        // Sessions are restored last, so an earlier attempt would find no device.
        const isDone = await withReadBarrier(async () =>
          (await importUnfinished(context.store)) ? undefined : work(delay === undefined),
        );
        if (isDone === true) return true;
        if (isDone === false) failures += 1;
        await this.job.sleep(delay ?? runInterval);
      } catch (error) {
        if (!hasWarned && !this.job.signal.aborted)
          context.logger.warn({ err: error }, 'an escalation failed; will retry');
        hasWarned = true;
        await this.job.sleep(2 * runInterval);
      }
    }
    this.onAbandoned();
    return false;
  }
}
