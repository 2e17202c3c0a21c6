import { Job } from '../../platform/jobs/job.js';
import type { ChatContext } from '../context/chat-context.js';
import { importUnfinished } from '../store-access/import-state.js';
import { readRows } from '../store-access/read-rows.js';
import type { RowRange } from '../tables/table.js';

export type WorkReconcilerOptions = {
  /** Milliseconds between searches for work that another node has left unfinished. */
  readonly sweep: number;
  /** Milliseconds until work that failed here is tried again. */
  readonly retry: number;
};

/** Work whose records are stored before it begins, and deleted when it is done. */
export type KindOfWork = {
  /** Begins the names of its jobs. */
  readonly name: string;
  /** The records, by the name of the work. */
  readonly range: RowRange<[name: string], unknown>;
  /** Completes work that a search has found. An error ends the search. */
  readonly complete: (name: string, revision: number) => Promise<void>;
  /** Completes work that has failed here. */
  readonly resume: (name: string) => Promise<unknown>;
  /** The warning about an error. */
  readonly warning: string;
};

/** Ensures that work is completed: at the start, when another node has left it, and soon after it failed here. */
export class WorkReconciler {
  /** Revisions of the records found by the last search, by name. */
  private seen: ReadonlyMap<string, number> = new Map();
  private readonly failed = new Set<string>();
  /** Work whose failure was logged. It may go on failing for long, for example on a full disk. */
  private readonly reported = new Set<string>();
  private readonly sweepJob: Job;
  private readonly retryJob: Job;
  private working: Promise<void> = Promise.resolve();

  constructor(
    private readonly context: ChatContext,
    private readonly kind: KindOfWork,
    private readonly options: WorkReconcilerOptions,
  ) {
    this.sweepJob = new Job({
      name: `${kind.name}_sweep`,
      observer: context.jobObserver,
      interval: options.sweep,
      fixedRate: true,
      run: async () => this.exclusively(async () => this.completeStale()),
      onError: (error) => this.warn(error),
    });
    this.retryJob = new Job({
      name: `${kind.name}_retry`,
      observer: context.jobObserver,
      interval: Infinity,
      run: async () => this.exclusively(async () => this.resumeFailed()),
      // The run has logged each failure that is new.
      onError: () => undefined,
    });
    // Work can fail during `start` already.
    this.retryJob.start();
  }

  get closed(): boolean {
    return this.sweepJob.closed;
  }

  /**
   * Completes everything that crashed nodes have left unfinished, then repeats the search every `sweep`
   * milliseconds. Throws StoreError when the store can't be reached.
   */
  async start(): Promise<void> {
    for await (const { name, revision } of this.all()) await this.kind.complete(name, revision);
    this.sweepJob.start();
  }

  /** Waits for the current step. */
  async close(): Promise<void> {
    await Promise.all([this.sweepJob.close(), this.retryJob.close()]);
  }

  resumeSoon(name: string): void {
    this.failed.add(name);
    this.retryJob.wake(this.options.retry);
  }

  warn(error: unknown): void {
    this.context.logger.warn({ err: error }, this.kind.warning);
  }

  /**
   * Completes what was already there at the last search. Its node has died or is slow; running the steps
   * twice does no harm.
   */
  private async completeStale(): Promise<void> {
    const now = new Map<string, number>();
    for await (const { name, revision } of this.all()) {
      now.set(name, revision);
      if (this.seen.get(name) === revision) await this.kind.complete(name, revision);
    }
    this.seen = now;
  }

  private async resumeFailed(): Promise<void> {
    const names = [...this.failed];
    const errors: unknown[] = [];
    this.failed.clear();
    for (const name of names) {
      try {
        await this.kind.resume(name);
        this.reported.delete(name);
      } catch (error) {
        errors.push(error);
        this.resumeSoon(name);
        if (!this.reported.has(name) && !this.closed) this.warn(error);
        this.reported.add(name);
      }
    }
    if (errors.length > 0) throw errors[0];
  }

  /** Keeps a search and a retry from doing the same work side by side. */
  private async exclusively(action: () => Promise<void>): Promise<void> {
    this.working = this.working.then(action, action);
    await this.working;
  }

  /** Yields nothing during an import, which may have created only a part of the data. */
  private async *all(): AsyncGenerator<{ readonly name: string; readonly revision: number }> {
    const { store } = this.context;
    if (await importUnfinished(store)) return;
    for (const { parts, revision } of await readRows(store, this.kind.range)) {
      if (this.closed) return;
      yield { name: parts[0], revision };
    }
  }
}
