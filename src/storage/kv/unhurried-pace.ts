// Decides how long commits with `canWait` wait for an ordinary one, whose batch they then share. Times are in milliseconds.
import type { Commit } from './store.js';

export const longestWait = 170;
/** For how long callers count as several after two commits have overlapped. A lone caller never waits. */
const overlapLasts = 1_000;
/** So many commits are worth a batch of their own. */
const enough = 16;

/** `arrived`: on the monotonic clock. */
export type WaitingCommit = { readonly commit: Commit; readonly arrived: number };

export class UnhurriedPace {
  private overlappedAt = -Infinity;

  constructor(private readonly now = () => performance.now()) {}

  /** Call this when a commit arrives while another is waiting or being written. */
  noteOverlap(): void {
    this.overlappedAt = this.now();
  }

  get hasSeveralCallers(): boolean {
    return this.now() - this.overlappedAt <= overlapLasts;
  }

  /** `queue`: the oldest first. */
  remaining(queue: readonly WaitingCommit[]): number {
    const [oldest] = queue;
    if (!oldest || queue.length >= enough || !queue.every(({ commit }) => commit.canWait)) return 0;
    return this.hasSeveralCallers ? Math.max(0, oldest.arrived + longestWait - this.now()) : 0;
  }
}
