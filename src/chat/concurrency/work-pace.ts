/** Milliseconds over which the rate of new messages is averaged. */
const averagedOver = 500;

export type PaceLimits = {
  /** Number of messages. It limits the burst that follows a time of overload. */
  readonly maxDebt: number;
  readonly longestRest: number;
};

/**
 * Lets background work on messages, such as packing or indexing, yield to the people who send them without falling behind.
 * Times are in milliseconds.
 */
export class WorkPace {
  /** New messages that the work has not made up for. */
  debt = 0;
  lastMessage = -Infinity;
  /** Messages per second, at the time of the last one. */
  private rate = 0;

  constructor(private readonly limits: PaceLimits) {}

  note(messages: number, now: number): void {
    this.rate = this.rateAt(now) + (messages * 1_000) / averagedOver;
    this.debt = Math.min(this.debt + messages, this.limits.maxDebt);
    this.lastMessage = now;
  }

  /** New messages per second. */
  rateAt(now: number): number {
    return this.rate * Math.exp((this.lastMessage - now) / averagedOver);
  }

  /** Counts finished messages against the debt. Returns how many of them were owed. */
  settle(messages: number): number {
    const owed = Math.min(this.debt, messages);
    this.debt -= owed;
    return owed;
  }

  restAfter(work: number, multiple: number): number {
    return Math.min(work * multiple, this.limits.longestRest);
  }
}
