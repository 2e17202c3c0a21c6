import type { ChatContext } from '../../../chat/context/chat-context.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import type { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';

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
  spawn(name: string, work: () => Promise<boolean>): boolean {
    if (this.running.has(name)) return false;
    this.running.set(
      name,
      this.retry(work).finally(() => this.running.delete(name)),
    );
    return true;
  }

  /** Repeats `work` while it returns false or the store fails. False if this node stops leading first. */
  async retry(work: () => Promise<boolean>): Promise<boolean> {
    const { context } = this;
    let hasWarned = false;
    while (this.job.mayContinue) {
      try {
        // During an import, a message's people may still be missing.
        if (await withReadBarrier(async () => !(await importUnfinished(context.store)) && work()))
          return true;
        await this.job.sleep(runInterval);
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
