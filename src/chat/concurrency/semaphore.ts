/** Limits how many actions run at once. The others wait in a queue. */
export class Semaphore {
  private running = 0;
  private readonly queue: { readonly begin: () => void; readonly priority: number }[] = [];

  constructor(private readonly limit: number) {}

  /** Number of waiting actions. */
  get waiting(): number {
    return this.queue.length;
  }

  /** True if no action is running or waiting. */
  get idle(): boolean {
    return this.running === 0;
  }

  /**
   * `wait.most`: milliseconds to wait for a turn before it throws `wait.error`. Default: no limit. `priority`: lower numbers
   * overtake higher ones in the queue.
   */
  async run<T>(
    action: () => Promise<T>,
    wait?: { readonly most: number; readonly error: Error },
    priority = 0,
  ): Promise<T> {
    if (this.running < this.limit) this.running += 1;
    else await this.turn(priority, wait);
    try {
      return await action();
    } finally {
      // Pass the slot on directly, so that no newcomer can overtake the queue.
      const next = this.queue.shift();
      if (next) next.begin();
      else this.running -= 1;
    }
  }

  private async turn(
    priority: number,
    wait?: { readonly most: number; readonly error: Error },
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      const leave = () => {
        this.queue.splice(this.queue.indexOf(waiter), 1);
        reject(wait?.error ?? new Error());
      };
      const timer = wait && setTimeout(leave, wait.most);
      const begin = () => {
        clearTimeout(timer);
        resolve();
      };
      const waiter = { begin, priority };
      this.queue.splice(this.queue.findLastIndex((one) => one.priority <= priority) + 1, 0, waiter);
    });
  }
}
