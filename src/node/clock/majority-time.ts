import { maxDowntime } from './jump-detector.js';
import type { MachineClock } from './machine-clock.js';

/** Milliseconds by which a clock may differ from the majority's time and still be used. */
const tolerance = 2_000;
/** Milliseconds within which clocks agree well enough to delete data by them. */
export const agreement = 60_000;
/** Milliseconds for which nodes that start together, and disagree, wait for further clocks. */
const guessAfter = 10_000;

/**
 * A reading of another node's clocks. Each is given as its origin: what it showed when this machine's monotonic
 * clock showed 0. An origin stays the same while time passes.
 */
export type ClockSample = {
  readonly wall: number;
  /** The time that the node uses, if a majority has ever confirmed it. */
  readonly service?: number | undefined;
  /** Whether the node deletes data by that time now. */
  readonly confirmed?: boolean;
  /** Milliseconds by which the reading can be off, in either direction. */
  readonly error: number;
};

/**
 * The time of a majority of the nodes (docs/development/design/cluster.md#clocks). It advances with the monotonic clock, so a jump of
 * this machine's clock has no effect, even before the next comparison.
 */
export class MajorityTime {
  private origin: number | undefined;
  /** On the monotonic clock. */
  private disagreeingSince: number | undefined;
  /** A majority has agreed in the last comparison. */
  confirmed = false;
  /** The time continues one that a majority has confirmed. */
  anchored = false;

  /** `notBefore`: the last time that this node has stored. */
  constructor(
    private readonly machine: MachineClock,
    private readonly notBefore = -Infinity,
  ) {}

  /** Continues the time of a node that has been the only voter so far. */
  static from(machine: MachineClock, time: number): MajorityTime {
    const made = new MajorityTime(machine);
    made.origin = time - machine.monotonic();
    made.anchored = true;
    return made;
  }

  /** Whether `now` rests on more than this machine's clock. */
  get known(): boolean {
    return this.origin !== undefined;
  }

  /** `wall`: what this machine's clock shows. */
  now(wall: number): number {
    if (this.origin === undefined) return wall;
    const time = Math.round(this.origin + this.machine.monotonic());
    return Math.abs(wall - time) <= tolerance ? wall : time;
  }

  /**
   * Takes the samples of one round, one for each other voter that has answered so far. Returns whether a majority
   * agrees; otherwise nothing changes.
   */
  confirm(samples: readonly ClockSample[], majority: number): boolean {
    const all = this.withOwn(samples);
    // A majority of the clocks shows at least `earliest`, and a majority at most `latest`. Each has a right one.
    const earliest = sorted(all.map(({ wall, error }) => wall - error))[all.length - majority];
    const latest = sorted(all.map(({ wall, error }) => wall + error))[majority - 1];
    if (earliest === undefined || latest === undefined) return false;
    const before = this.anchored ? this.origin : median(anchorsOf(samples));
    const origin = Math.min(Math.max(before ?? this.guess(all), earliest), latest);
    if (all.filter(({ wall }) => Math.abs(wall - origin) <= agreement).length < majority) return false;
    this.origin = origin;
    this.confirmed = true;
    this.anchored = true;
    return true;
  }

  /** Takes the samples of a whole round in which no majority has agreed. */
  holdOver(samples: readonly ClockSample[], majority: number): void {
    this.confirmed = false;
    const own = this.anchored ? this.origin : undefined;
    // This machine may have been restarted or frozen while the others went on counting.
    const anchor = median([...anchorsOf(samples), ...(own === undefined ? [] : [own])]);
    if (anchor !== undefined) {
      const error = Math.max(0, ...samples.map((sample) => sample.error));
      if (own === undefined || Math.abs(anchor - own) > tolerance + error) this.origin = anchor;
      this.anchored = true;
    } else if (samples.length + 1 >= majority) {
      this.disagreeingSince ??= this.machine.monotonic();
      if (this.machine.monotonic() - this.disagreeingSince >= guessAfter)
        this.origin = this.guess(this.withOwn(samples));
    }
  }

  private withOwn(samples: readonly ClockSample[]): readonly ClockSample[] {
    return [...samples, { wall: this.machine.wall() - this.machine.monotonic(), error: 0 }];
  }

  /** The middle one of the clocks that fit the stored time best. */
  private guess(all: readonly ClockSample[]): number {
    const floor = this.notBefore - this.machine.monotonic();
    const possible = all.map(({ wall }) => wall).filter((wall) => wall >= floor - agreement);
    return median(possible.filter((wall) => wall <= floor + maxDowntime)) ?? median(possible) ?? floor;
  }
}

function anchorsOf(samples: readonly ClockSample[]): number[] {
  return samples.flatMap(({ service }) => service ?? []);
}

function sorted(values: readonly number[]): number[] {
  return values.toSorted((a, b) => a - b);
}

/** Of two, the later one: monotonic clocks only lose time, and what is dated too early is deleted too early. */
function median(values: readonly number[]): number | undefined {
  return sorted(values)[Math.floor(values.length / 2)];
}
