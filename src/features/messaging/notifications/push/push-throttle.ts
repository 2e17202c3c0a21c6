import { setTimeout as sleep } from 'node:timers/promises';
import { yieldToEventLoop } from '../../../../chat/concurrency/yield-to-event-loop.js';

/** With more devices to tell than this, they are told at a steady pace. */
const few = 20;
/** Milliseconds from one device to the next at least, so that 3,000 are told within 10 s and sends pass between them. */
const interval = 2.5;
/** With slower devices, the pauses are as long as the work. */
const gentleness = 2;
/** Milliseconds of delay that are caught up without pauses: on a busy machine, each pause takes longer than it should. */
const mostLate = 50;
/** Number of times in ten seconds that all unread messages of a person are counted, which takes longest. */
const mostCounts = 100;

/** Keeps notifications for thousands of devices from delaying everything else on the node. */
export class PushThrottle {
  private last: Promise<void> = Promise.resolve();
  /** When the next device is due, on the clock of `performance`. */
  private due = 0;
  private counts = 0;
  private countsSince = 0;

  constructor(private readonly elapsed: () => number) {}

  /** Resolves when the next device may be told. `waiting`: number of devices that still wait. */
  async turn(waiting: number): Promise<void> {
    const turn = this.last;
    this.last = turn.then(async () => {
      const begun = performance.now();
      // Until then, the device that has its turn is looked at, with all that is due at the same time.
      await yieldToEventLoop();
      const now = performance.now();
      this.due = Math.max(this.due, begun - mostLate) + Math.max(interval, (now - begun) * gentleness);
      if (waiting > few && this.due - now >= 1) await sleep(this.due - now);
    });
    await turn;
  }

  mayCount(): boolean {
    const now = this.elapsed();
    if (now - this.countsSince >= 10_000) {
      this.countsSince = now;
      this.counts = 0;
    }
    this.counts += 1;
    return this.counts <= mostCounts;
  }
}
