// Turns and restrictions are plain arithmetic on the readings of a `WallClock`, counted from the layer's start, so nothing
// drifts. Only their boundaries are converted to instants.
import { minutesPerWeek, type GapReason, type WeeklyWindow } from '../../model/content/on-call.js';
import { hour, minute } from '../../platform/time/durations.js';
import type { WallClock } from '../../platform/time/wall-clock.js';
import type { Reading } from '../../platform/time/zone-offsets.js';
import type { Time } from '../context/types.js';
import type { StoredLayer } from '../tables/schedule-tables.js';

const week = minutesPerWeek * minute;
/** Midnight before Monday, January 5, 1970. */
const firstMonday = 4 * 24 * hour;

export type Period = { readonly start: number; readonly end: number };

/** What a layer says about an instant, and for which period that holds. `turn`: from 0, at the layer's start. */
export type Claim = Period &
  (
    | { readonly entry: string; readonly turn: number; readonly idle?: never }
    | { readonly idle: Exclude<GapReason, 'vacant'> }
  );

/** Computes the turns of one layer. Its entries are account ids and teams, as in `StoredLayer`. */
export class Rotation {
  readonly entries: readonly string[];
  readonly isAlongside: boolean;
  private readonly windows: readonly WeeklyWindow[];
  private readonly skipsUncovered: boolean;
  private readonly first: Reading;
  private readonly length: number;
  /** The readings between which the layer applies. */
  private readonly life: Period;
  /** A step through a schedule outdates about one layer's claim, and there can be 30,000 steps in 100 days. */
  private latest: Claim | undefined;
  private coveredBefore: readonly number[] | undefined;

  /** `number`: from 1. */
  constructor(
    readonly number: number,
    [entries, start, turnHours, windows, options]: StoredLayer,
    private readonly clock: WallClock,
  ) {
    const [from = '', end = '', isAlongside = false, skipsUncovered = false] = options ?? [];
    this.entries = entries;
    this.isAlongside = isAlongside;
    this.windows = windows;
    this.skipsUncovered = skipsUncovered;
    this.first = Date.parse(`${start}Z`);
    this.length = turnHours * hour;
    this.life = {
      start: from > start ? Date.parse(`${from}Z`) : this.first,
      end: end === '' ? Infinity : Date.parse(`${end}Z`),
    };
  }

  hasEnded(time: Time): boolean {
    return this.clock.timeOf(this.life.end) <= time;
  }

  claimAt(time: Time): Claim {
    const { latest } = this;
    return latest && latest.start <= time && time < latest.end ? latest : (this.latest = this.compute(time));
  }

  /** When the first turn after `time` begins. Infinity if none does. */
  nextHandoff(time: Time): Time {
    const next = this.handoffAfter(this.clock.readingAt(time));
    return next < this.life.end ? this.clock.timeOf(next) : Infinity;
  }

  /** The entries in the order in which they serve from `time` on, each with its turn's start. None if the layer ends first. */
  *queueAt(time: Time): Generator<{ readonly entry: string; readonly start: Time }> {
    let reading = this.coveredFrom(Math.max(this.clock.readingAt(time), this.life.start));
    if (reading >= this.life.end) return;
    const index = this.indexOf(this.turnAt(reading));
    for (const entry of [...this.entries.slice(index), ...this.entries.slice(0, index)]) {
      yield { entry, start: this.clock.timeOf(reading) };
      const handoff = this.handoffAfter(reading);
      const covered = this.coveredFrom(handoff);
      reading = this.skipsUncovered || covered < handoff + this.length ? covered : handoff;
    }
  }

  /** The first reading from this one on that is inside the restrictions. */
  private coveredFrom(reading: Reading): Reading {
    const { isInside, end } = windowAt(this.windows, reading);
    return isInside ? reading : end;
  }

  private compute(time: Time): Claim {
    const { clock, life } = this;
    const reading = clock.readingAt(time);
    const window = windowAt(this.windows, reading);
    const within = (start: Reading, end: Reading): Period => ({
      start: clock.timeOf(Math.max(window.start, start)),
      end: clock.timeOf(Math.min(window.end, end)),
    });
    if (reading < life.start)
      return { ...within(-Infinity, life.start), idle: window.isInside ? 'notStarted' : 'restricted' };
    if (reading >= life.end)
      return { ...within(life.end, Infinity), idle: window.isInside ? 'ended' : 'restricted' };
    const turn = this.turnAt(reading);
    const start = this.first + turn * this.length;
    const period = within(Math.max(start, life.start), Math.min(start + this.length, life.end));
    if (!window.isInside) return { ...period, idle: 'restricted' };
    return { ...period, entry: this.entries[this.indexOf(turn)] ?? '', turn };
  }

  private turnAt(reading: Reading): number {
    return Math.floor((reading - this.first) / this.length);
  }

  private handoffAfter(reading: Reading): Reading {
    return reading < this.life.start
      ? this.life.start
      : this.first + (this.turnAt(reading) + 1) * this.length;
  }

  /** Which entry has a turn. */
  private indexOf(turn: number): number {
    if (!this.skipsUncovered) return turn % this.entries.length;
    const counts = (this.coveredBefore ??= this.countCovered());
    const cycle = counts.length - 1;
    const used = Math.floor(turn / cycle) * (counts[cycle] ?? 0) + (counts[turn % cycle] ?? 0);
    return used % this.entries.length;
  }

  /**
   * How many of the first n turns have time inside the restrictions. After at most 168 turns, one begins at the same time
   * of the week as the first, and the pattern repeats.
   */
  private countCovered(): readonly number[] {
    const counts = [0];
    for (let passed = 0, count = 0; passed === 0 || passed % week !== 0; passed += this.length) {
      const start = this.first + passed;
      const { isInside, end } = windowAt(this.windows, start);
      if (isInside || end < start + this.length) count += 1;
      counts.push(count);
    }
    return counts;
  }
}

/** Whether a reading is inside a layer's restrictions, and the nearest readings at which a window opens or closes. */
export function windowAt(
  windows: readonly WeeklyWindow[],
  reading: Reading,
): Period & { readonly isInside: boolean } {
  let [start, end, isInside] = [-Infinity, Infinity, windows.length === 0];
  const inWeek = (((reading - firstMonday) % week) + week) % week;
  const since = (minutes: number): number =>
    inWeek - minutes * minute + (minutes * minute > inWeek ? week : 0);
  for (const [opens, closes] of windows) {
    const [opened, closed] = [since(opens), since(closes)];
    isInside ||= opened <= closed;
    start = Math.max(start, reading - Math.min(opened, closed));
    end = Math.min(end, reading + week - Math.max(opened, closed));
  }
  return { start, end, isInside };
}
