import { day } from './durations.js';
import { isTimeZone, zoneOf } from './time-zone.js';
import { shippedName } from './zone-data.js';
import { nextChange, type Reading, type TimeZone } from './zone-offsets.js';

/** Milliseconds since 1970. */
type Time = number;

/** The zone's offsets, in milliseconds, before and after the instant `at`. That is Infinity if the offset stays. */
type Transition = { readonly at: Time; readonly before: number; readonly after: number };

/**
 * The local clock of a time zone, except that it never runs backward: it stands still during a repeated hour. So each
 * reading is reached exactly once and in order, and times that are defined by readings leave no gap and don't overlap.
 */
export class WallClock {
  private readonly zone: TimeZone;
  private readonly byDay = new Map<number, Transition>();

  /** A node that doesn't know the zone uses UTC, because a wrong page is better than none. `ZoneCheck` reports it. */
  constructor(zone: string | TimeZone) {
    this.zone = typeof zone === 'string' ? zoneOf(WallClock.zoneNamed(zone) ?? 'UTC') : zone;
  }

  /** The name in its usual spelling; undefined unless it is an IANA name that this program knows. */
  static zoneNamed(name: string): string | undefined {
    // The runtime's own abbreviations are traps: its `BST` is Bangladesh.
    return shippedName(name) ?? (name.includes('/') && isTimeZone(name) ? name : undefined);
  }

  readingAt(time: Time): Reading {
    const { at, before, after } = this.transitionNear(time);
    return time < at ? time + before : Math.max(time + after, at - 1 + before);
  }

  /** The first instant with this reading or a later one. For a skipped reading, that is when the clock jumps. */
  timeOf(reading: Reading): Time {
    if (!Number.isFinite(reading)) return reading;
    const { at, before, after } = this.transitionNear(reading);
    return reading - before < at ? reading - before : Math.max(at, reading - after);
  }

  /** No offset exceeds a day, so the three days around a reading contain its instant. */
  private transitionNear(time: number): Transition {
    const number = Math.floor(time / day);
    const known = this.byDay.get(number);
    if (known) return known;
    const [from, to] = [(number - 1) * day, (number + 2) * day];
    const [before, after] = [this.zone.offsetAt(from), this.zone.offsetAt(to)];
    const transition = { at: before === after ? Infinity : nextChange(this.zone, from, to), before, after };
    this.byDay.set(number, transition);
    return transition;
  }
}
