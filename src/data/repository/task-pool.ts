/** Enough to hide the latency of a bucket or of fsync. */
const maxTasks = 8;
const maxBytes = 8 * 1_024 * 1_024;

/** Runs a few transfers at once, limited by their number and their bytes. */
export class TaskPool {
  private readonly running = new Set<Promise<void>>();
  private bytes = 0;
  private failure: { readonly error: unknown } | undefined;

  /** Ends only when all tasks have ended, also after an error. Throws the first error. */
  static async run<T>(fill: (pool: TaskPool) => Promise<T>): Promise<T> {
    const pool = new TaskPool();
    let result: T;
    try {
      result = await fill(pool);
    } finally {
      await Promise.all(pool.running);
    }
    if (pool.failure) throw pool.failure.error;
    return result;
  }

  /** Resolves when the task has started. Throws the error of an earlier task. */
  async add(bytes: number, task: () => Promise<void>): Promise<void> {
    while (this.running.size >= maxTasks || (this.running.size > 0 && this.bytes + bytes > maxBytes))
      await Promise.race(this.running);
    if (this.failure) throw this.failure.error;
    this.bytes += bytes;
    const done: Promise<void> = task()
      .catch((error: unknown) => {
        this.failure ??= { error };
      })
      .finally(() => {
        this.bytes -= bytes;
        this.running.delete(done);
      });
    this.running.add(done);
  }
}
