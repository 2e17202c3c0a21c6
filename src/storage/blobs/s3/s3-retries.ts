import { backOffDelay, withJitter } from '../../../platform/retry/back-off.js';
import { SocketTimeout, isPassing } from './s3-error.js';

/** Average milliseconds between attempts. */
const pauses = { first: 100, longest: 2_000 };
/** On a slow link, a single attempt to send a chunk can outlast the deadline. */
const minAttempts = 3;

/** Decides when a request is repeated, and when it is given up. */
export class S3Retries {
  private failingSince = 0;
  private failures = 0;

  constructor(
    /** Milliseconds from the first failure. */
    private readonly deadline: number,
    private readonly elapsed: () => number = () => performance.now(),
  ) {}

  /** There was progress. */
  reset(): void {
    this.failures = 0;
  }

  /** Milliseconds before the next attempt; undefined if there is none. */
  pauseAfter(error: unknown): number | undefined {
    if (!isPassing(error)) return undefined;
    const now = this.elapsed();
    const silence = error instanceof SocketTimeout ? error.milliseconds : 0;
    if (this.failures === 0) this.failingSince = now - silence;
    const pause = withJitter(backOffDelay(this.failures, pauses));
    this.failures += 1;
    const isLate = now + pause - this.failingSince > this.deadline;
    return isLate && (silence > 0 || this.failures >= minAttempts) ? undefined : pause;
  }
}
