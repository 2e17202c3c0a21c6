/** Milliseconds. Leaves a resolver time to ask another node. */
const readTimeout = 1_500;
const maxWaiting = 1_000;
/** Milliseconds for which one read, or its failure, serves all queries. They count from its start. */
export const maxChallengeAge = 500;

type Values = readonly string[];

/**
 * Anybody can ask for the challenges, so only one read runs at a time. Queries share the last read while it is
 * recent, and otherwise the next one.
 */
export class ChallengeReader {
  private last: { readonly began: number; readonly values: Promise<Values> } | undefined;
  private next: Promise<Values> | undefined;
  private waiting = 0;

  constructor(
    private readonly load: () => Promise<Values>,
    private readonly now: () => number,
    private readonly timeout = readTimeout,
  ) {}

  /** Throws if the values are unknown. */
  async read(): Promise<Values> {
    if (this.waiting >= maxWaiting) throw new Error('Too many queries are waiting.');
    this.waiting += 1;
    try {
      return await this.inTime(this.recentOrNext());
    } finally {
      this.waiting -= 1;
    }
  }

  private async recentOrNext(): Promise<Values> {
    const { last } = this;
    if (last && this.now() - last.began < maxChallengeAge) return last.values;
    this.next ??= Promise.allSettled([last?.values]).then(async () => {
      this.next = undefined;
      this.last = { began: this.now(), values: this.inTime(this.load()) };
      return this.last.values;
    });
    return this.next;
  }

  private async inTime(values: Promise<Values>): Promise<Values> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error('The read timed out.')), this.timeout).unref();
      void values.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  }
}
