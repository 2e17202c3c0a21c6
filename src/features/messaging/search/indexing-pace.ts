/** While few people write, work on a backlog rests this many times as long as it takes. */
const leastRest = 2;
/** The multiple grows by one with this many new messages per second, up to a limit. */
const ratePerRest = 5;
const mostRest = 15;
/** Milliseconds. */
const longestRest = 5_000;
/** Number of messages. It limits the burst that follows a time of overload. */
const maxCredit = 10_000;

/**
 * Decides how long indexing rests after a step. It never rests for as many messages as arrive, because a backlog costs
 * more than messages from the feed. All other work yields to the people who are writing. Times are in milliseconds.
 */
export class IndexingPace {
  /** Messages that have arrived, less those that were indexed since. */
  private credit = 0;
  /** Messages that have arrived since the last step ended, and when that was. */
  private arrived = 0;
  private since = 0;

  note(messages: number): void {
    this.arrived += messages;
    this.credit = Math.min(maxCredit, this.credit + messages);
  }

  /** The rest after a step that has indexed so many messages. `yields`: new messages count as a backlog too. */
  restAfter(messages: number, began: number, ended: number, yields = false): number {
    const rate = (1_000 * this.arrived) / Math.max(1, ended - this.since);
    this.arrived = 0;
    this.since = ended;
    const covered = yields ? 0 : Math.min(this.credit, messages);
    this.credit -= covered;
    const backlogShare = messages === 0 ? 1 : 1 - covered / messages;
    const multiple = Math.min(mostRest, Math.max(leastRest, rate / ratePerRest));
    return Math.min(longestRest, (ended - began) * backlogShare * multiple);
  }
}
