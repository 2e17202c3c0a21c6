/** Logins that do more than send or subscribe. */
const manyLogins = 80;
/** Several logins with very many calls in flight. */
const flood = { logins: 8, inFlight: 512 };
/** Logins that call after `milliseconds` of rest, while calls queue. `perWindow` keeps one burst from sufficing. */
const trickle = { logins: 16, perWindow: 4, milliseconds: 1_000, inFlight: 8 };
const maxTracked = 1_024;

/**
 * The callers during one congestion. A few who call again after each response slow down by themselves, and refusing them
 * gains nothing. People who act at their own pace do not slow down.
 */
export class Crowd {
  private readonly lastCalls = new Map<string, number>();
  private readonly interactive = new Set<string>();
  private readonly rested = new Set<string>();
  private maxRested = 0;
  private longestWait = 0;

  constructor(private readonly since: number) {}

  arrive(now: number, login: string, isInteractive: boolean): void {
    if (isInteractive && this.interactive.size < manyLogins) this.interactive.add(login);
    const last = this.lastCalls.get(login);
    if (last === undefined && this.lastCalls.size >= maxTracked) return;
    this.lastCalls.set(login, now);
    const hasRested = now - (last ?? this.since) > this.longestWait + trickle.milliseconds;
    if (isInteractive && hasRested && this.rested.size < this.maxRested) this.rested.add(login);
  }

  /** A caller may have waited this long for the node, which is no rest. */
  noteWait(milliseconds: number): void {
    this.longestWait = Math.max(this.longestWait, milliseconds);
  }

  beginWindow(): void {
    this.maxRested = this.rested.size + trickle.perWindow;
  }

  keepsComing(inFlight: number): boolean {
    return (
      this.interactive.size >= manyLogins ||
      (this.rested.size >= trickle.logins && inFlight > trickle.inFlight) ||
      (this.lastCalls.size >= flood.logins && inFlight > flood.inFlight)
    );
  }
}
