import { setTimeout as sleep } from 'node:timers/promises';
import { WorkPace } from '../concurrency/work-pace.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { packSize } from './pack-keys.js';

/** Milliseconds for which a commit with messages sets the pace, and the longest rest. */
const lastsFor = 1_000;
const longestRest = 2_000;
/** So many messages of one conversation in a commit come from retention or an import, not from people. */
const bulk = 100;
/** Messages per second from which packing with rests may fall behind. */
const busyRate = 250;
/** Milliseconds at that rate which make a flood, and those below it which end one. */
const floodAfter = 30_000;
const floodPause = 5_000;
/** While it is behind, packing takes up to this many messages for each new one, from this many conversations at once. */
const catchUpFactor = 2;
const maxLanes = 10;

/**
 * Decides how fast packing goes. It rests while people send messages, unless they send so many that it falls behind:
 * every unpacked message takes memory in etcd, and makes its compactions longer.
 */
export class PackingThrottle {
  /** The store is short of space. */
  isUrgent = false;
  /** By `performance.now`. */
  private readonly last = { bulk: -Infinity, rest: 0, busy: -Infinity };
  private busySince = Infinity;
  private readonly pace = new WorkPace({ maxDebt: maxLanes * packSize, longestRest });
  private lastRest: Promise<unknown> = Promise.resolve();

  /**
   * `gentleness`: while people send messages, the work rests this many times as long as it takes. `mayLag`: unpacked
   * messages take only disk space, as on a single server.
   */
  constructor(
    private readonly gentleness: number,
    private readonly mayLag = false,
  ) {}

  /** Number of conversations to work on at once. */
  get lanes(): number {
    return Math.max(1, this.packsBehind(performance.now()));
  }

  get isBehind(): boolean {
    return this.packsBehind(performance.now()) > 0;
  }

  /** Whether messages have been arriving faster than people write for some time. */
  get isFlood(): boolean {
    const now = performance.now();
    return now - this.last.busy < floodPause && now - this.busySince >= floodAfter;
  }

  /** Call this for each message that a commit has written. `count`: how many it has written of that conversation so far. */
  note(count: number): void {
    const now = performance.now();
    this.pace.note(1, now);
    if (this.isBusy(now)) {
      if (now - this.last.busy >= floodPause) this.busySince = now;
      this.last.busy = now;
    }
    if (count >= bulk) this.last.bulk = now;
  }

  notePacked(messages: number): void {
    this.pace.settle(messages / catchUpFactor);
  }

  /** Call this when the work begins. */
  begin(): void {
    this.last.rest = performance.now();
  }

  /** Milliseconds to rest for the work since the last rest. */
  due(): number {
    const now = performance.now();
    return this.pace.restAfter(now - this.last.rest, this.share(now));
  }

  /** Lanes that are left from a busy time rest one after the other, so that their steps don't come in bursts. */
  async rest(signal: AbortSignal): Promise<void> {
    const time = this.due();
    const wait = async () => sleep(time, undefined, { signal }).catch(() => undefined);
    await (time < 1 ? yieldToEventLoop() : (this.lastRest = this.lastRest.then(wait)));
    this.begin();
  }

  private share(now: number): number {
    // Rows arrive as fast as the store takes them, and would fill it.
    if (now - this.last.bulk < lastsFor || this.packsBehind(now) > 0) return 0;
    if (now - this.pace.lastMessage >= lastsFor) return 0;
    return this.isUrgent ? Math.min(1, this.gentleness) : this.gentleness;
  }

  private packsBehind(now: number): number {
    return this.isBusy(now) ? Math.floor(this.pace.debt / packSize) : 0;
  }

  private isBusy(now: number): boolean {
    return !this.mayLag && this.pace.rateAt(now) >= busyRate;
  }
}
