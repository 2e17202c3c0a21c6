/** Milliseconds by which the time may step while the server runs. */
const maxStep = 3_600_000;
/** Milliseconds for which a server may have been off. A longer time can't be told from a wrong clock. */
export const maxDowntime = 7 * 24 * 3_600_000;

/** What a server remembers of the time across a restart. */
export type StoredTime = {
  /** The last trusted time, in milliseconds since 1970. */
  readonly time: number;
  /** Milliseconds by which the clock had jumped away from it; 0: it had not. */
  readonly jump: number;
};

/** Notices when a clock leaves the last trusted time plus monotonic time, and when it returns. */
export class JumpDetector {
  /** The trusted time minus the monotonic clock. */
  private origin: number | undefined;
  private maxAhead = maxStep;

  /** Without `stored`, the first time that is checked is trusted. */
  constructor(
    private readonly monotonic: () => number,
    stored?: StoredTime,
  ) {
    if (!stored) return;
    this.origin = stored.time - monotonic();
    // A restart must not turn a known jump into downtime.
    this.maxAhead = Math.min(maxDowntime, stored.jump > 0 ? stored.jump - maxStep / 2 : Infinity);
  }

  /** Returns the milliseconds by which `time` has jumped ahead, or back if negative; 0 if it is trusted. */
  check(time: number): number {
    const ahead = this.origin === undefined ? 0 : time - this.origin - this.monotonic();
    if (ahead > this.maxAhead || ahead < -maxStep) return Math.round(ahead);
    this.trust(time);
    return 0;
  }

  trust(time: number): void {
    this.origin = time - this.monotonic();
    this.maxAhead = maxStep;
  }
}
