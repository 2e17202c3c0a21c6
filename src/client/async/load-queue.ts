import { ClientError } from '../client-error.js';

/** `start`: the first messages to show; `again`: those that are shown; `moved`: single ones among these. */
export type LoadKind = 'start' | 'older' | 'newer' | 'again' | 'moved';

export type LoadQueueDependencies = {
  /** Resolves once events arrive. Whatever is loaded after that is kept up to date by them. */
  readonly connected: Promise<void>;
  readonly signal: AbortSignal;
  readonly onChange: () => void;
};

/** Loads the messages of one conversation, one request after the other, and repeats those that failed. */
export class LoadQueue {
  /** Why the last request failed. */
  problem: ClientError | undefined;
  /** Number of requests that are running or waiting. */
  private count = 0;
  private last = Promise.resolve();
  /** The last request of each kind that failed. */
  private readonly failed = new Map<LoadKind, () => Promise<void>>();
  /** Changes that arrived during a request. They are newer than its answer, so they are applied after it. */
  private changes: (() => void)[] = [];

  constructor(private readonly parts: LoadQueueDependencies) {}

  get isLoading(): boolean {
    return this.count > 0;
  }

  /** Whether there are changes that are not shown yet. */
  get isBehind(): boolean {
    return this.changes.length > 0;
  }

  /** Resolves once the running and waiting requests are done; if they fail, `problem` has the reason. */
  async settled(): Promise<void> {
    await this.last;
  }

  /** Resolves like `settled`. */
  async load(kind: LoadKind, request: () => Promise<void>): Promise<void> {
    const { connected, signal, onChange } = this.parts;
    this.count += 1;
    onChange();
    this.last = this.last.then(async () => {
      try {
        await connected;
        await request();
        this.problem = undefined;
        this.failed.delete(kind);
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof ClientError)) throw error;
        this.problem = error;
        this.failed.set(kind, request);
      } finally {
        this.count -= 1;
        for (const change of this.changes.splice(0)) change();
        onChange();
      }
    });
    await this.last;
  }

  /** Applies a change now, or after the running requests. */
  apply(change: () => void): void {
    if (this.isLoading) this.changes.push(change);
    else change();
    this.parts.onChange();
  }

  /** Drops the changes that are not shown yet. */
  dropChanges(): void {
    this.changes = [];
  }

  /** Repeats only what failed, so that readers stay at their place. */
  retry(): void {
    const failed = [...this.failed];
    this.failed.clear();
    for (const [kind, request] of failed) void this.load(kind, request);
  }
}
