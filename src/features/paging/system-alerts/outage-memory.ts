import { isOutage, type Condition, type Health } from './health.js';

/** Milliseconds after an outage in which other nodes may still be reporting it. */
const echoTime = 30_000;
/** Milliseconds for which an outage is remembered, in case this node becomes the leader. */
const lifetime = 10 * 60_000;

/** In milliseconds. `age`: since it began. */
export type PastOutage = { readonly condition: Condition; readonly duration: number; readonly age: number };

/** Remembers when this node could not write to the store, so that the outage can be posted afterward. */
export class OutageMemory {
  /** Times are by the monotonic clock. */
  private last: { condition: Condition; start: number; end: number; isToReport: boolean } | undefined;
  private isDown = false;

  constructor(
    private readonly nodeId: string,
    private readonly elapsed: () => number,
  ) {}

  get isOngoing(): boolean {
    return this.isDown;
  }

  get isRecent(): boolean {
    return this.last !== undefined && this.elapsed() - this.last.end < echoTime;
  }

  /** An outage that was announced, is over, and has not been posted by this node. */
  get unreported(): PastOutage | undefined {
    const now = this.elapsed();
    if (this.isDown || !this.last?.isToReport || now - this.last.end > lifetime) return undefined;
    const { condition, start, end } = this.last;
    return { condition, duration: end - start, age: now - start };
  }

  /** Call this often, on every node. */
  observe({ all, announced }: Health): void {
    const isOwn = (one: Condition): boolean => isOutage(one) && [this.nodeId, ''].includes(one.nodeId);
    const condition = all.find(isOwn);
    const now = this.elapsed();
    if (condition) {
      // An election soon after an outage must not erase it.
      const before = this.isDown || (this.isRecent && this.last?.isToReport) ? this.last : undefined;
      const isToReport = before?.isToReport === true || announced.some(isOwn);
      this.last = { condition, start: before?.start ?? now, end: now, isToReport };
    }
    this.isDown = condition !== undefined;
  }

  markReported(): void {
    if (this.last) this.last.isToReport = false;
  }
}
