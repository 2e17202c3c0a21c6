/** Milliseconds. Leaves a resolver time to ask another node. */
const readTimeout = 1_500;
const maxWaiting = 1_000;

type Values = readonly string[];

/**
 * Anybody can ask for the challenges, so only one read runs at a time. Queries that arrive during a read share the next
 * one, because the current one may have begun before their value was written.
 */
export class ChallengeReader {
  private last: Promise<unknown> = Promise.resolve();
  private next: Promise<Values> | undefined;
  private waiting = 0;

  constructor(
    private readonly load: () => Promise<Values>,
    private readonly timeout = readTimeout,
  ) {}

  /** Throws if the values are unknown. */
  async read(): Promise<Values> {
    if (this.waiting >= maxWaiting) throw new Error('Too many queries are waiting.');
    if (!this.next) {
      this.next = this.last.then(async () => {
        this.next = undefined;
        return this.inTime(this.load());
      });
      this.last = this.next.catch(() => undefined);
    }
    this.waiting += 1;
    try {
      return await this.inTime(this.next);
    } finally {
      this.waiting -= 1;
    }
  }

  private async inTime(values: Promise<Values>): Promise<Values> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error('The read timed out.')), this.timeout).unref();
      void values.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  }
}
