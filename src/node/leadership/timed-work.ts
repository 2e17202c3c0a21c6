/** Times work that may hang, without waiting for it. Only one attempt runs at a time. */
export class TimedWork {
  /** Why the last attempt has failed. Undefined if it has succeeded. */
  error: unknown;
  private isRunning = false;
  /** When the first attempt since the last success began. */
  private since: number | undefined;
  private took = 0;

  /** `now`: milliseconds of a monotonic clock. */
  constructor(
    private readonly work: () => Promise<unknown>,
    private readonly now: () => number,
  ) {}

  /** Milliseconds that the last success took, or for which the next one is overdue. */
  get time(): number {
    return Math.max(this.took, this.since === undefined ? 0 : this.now() - this.since);
  }

  begin(): void {
    this.since ??= this.now();
    if (!this.isRunning) void this.attempt();
  }

  /** Call this while the work is not wanted, or can't succeed. */
  reset(): void {
    this.since = undefined;
    this.took = 0;
  }

  /** The same work without any times. It doesn't wait for an attempt that is still running here. */
  fresh(): TimedWork {
    return new TimedWork(this.work, this.now);
  }

  private async attempt(): Promise<void> {
    this.isRunning = true;
    try {
      await this.work();
      this.took = this.since === undefined ? 0 : this.now() - this.since;
      this.since = undefined;
      this.error = undefined;
    } catch (error) {
      this.error = error;
    }
    this.isRunning = false;
  }
}
