// Computes who is on call. Turns and restrictions are plain arithmetic on the readings of a `WallClock`, counted from the
// layer's start, so nothing drifts. Only their boundaries are converted to instants.
import { minutesPerWeek } from '../../model/content/on-call.js';
import type { GapReason, WeeklyWindow } from '../../model/content/on-call.js';
import { hour, minute } from '../../platform/time/durations.js';
import type { Time } from '../context/types.js';
import type { OverrideRecord, ScheduleRecord, StoredLayer } from '../tables/schedule-tables.js';
import { WallClock } from './wall-clock.js';
import type { Reading } from './wall-clock.js';

const week = minutesPerWeek * minute;
/** Midnight before Monday, January 5, 1970. */
const firstMonday = 4 * 24 * hour;

type Period = { readonly start: number; readonly end: number };

/** `layer`: from 1. `turn`: from 0, at the layer's start. `override`: its number. */
type Duty = { readonly accountId: string } & (
  | { readonly layer: number; readonly turn: number; readonly override?: never }
  | { readonly override: number; readonly layer?: never; readonly turn?: never }
);

/** An unbroken part of one turn or override. It includes `start`, but not `end`. */
export type RotaShift = Period & Duty & { readonly gap?: never };
export type RotaGap = Period & { readonly gap: GapReason; readonly accountId?: never };
export type RotaSpan = RotaShift | RotaGap;

/** What an override or a layer says about an instant, and for which period that holds. */
type Claim = Period & { readonly duty?: Duty; readonly isPending?: true };

/** A schedule with its overrides. It does no I/O. */
export class Rota {
  readonly clock: WallClock;
  readonly latestFirst: readonly OverrideRecord[];
  private readonly highestFirst: readonly (readonly [index: number, layer: StoredLayer])[];
  /** The latest claims. A step in `spans` outdates about one of them, and a schedule can have 30,000 steps in 100 days. */
  private ofOverrides: readonly Claim[] = [];
  private readonly ofLayers: Claim[] = [];

  constructor(
    readonly schedule: ScheduleRecord,
    readonly overrides: readonly OverrideRecord[],
  ) {
    this.clock = new WallClock(schedule.timeZone);
    this.latestFirst = overrides.toSorted((a, b) => b.number - a.number);
    this.highestFirst = [...schedule.layers.entries()].reverse();
  }

  /** Account ids of the people in the layers, and in the overrides that end after `time`. */
  participants(time: Time): readonly string[] {
    const inOverrides = this.overrides.filter(({ end }) => end > time).map(({ accountId }) => accountId);
    const all = [...this.schedule.layers.flatMap(([accountIds]) => accountIds), ...inOverrides];
    return [...new Set(all)].filter((id) => id !== '');
  }

  /** Account ids in the order of precedence: the first active one is on call. */
  candidatesAt(time: Time): readonly string[] {
    return this.claimsAt(time).flatMap(({ duty }) => (duty?.accountId ? [duty.accountId] : []));
  }

  /** The first instant after `time` at which `candidatesAt` can change. */
  nextChange(time: Time): Time {
    return Math.min(...this.claimsAt(time).map(({ end }) => end));
  }

  /**
   * The shifts and gaps that overlap a period, in order and without holes. A shift is whole, so it can begin before the
   * period and end after it. A gap is cut to the period, because it can be endless. `active`: ids of active accounts.
   */
  *spans(from: Time, until: Time, active: Pick<ReadonlySet<string>, 'has'>): Generator<RotaSpan> {
    let next: RotaSpan | undefined;
    for (let time = from; time < until;) {
      const piece = next ?? this.pieceAt(time, active);
      let { start, end } = piece;
      const limit = piece.gap ? until : Infinity;
      while (end < limit && haveSameSource(piece, (next = this.pieceAt(end, active)))) end = next.end;
      if (piece.gap || time > from) start = time;
      else
        for (let previous; haveSameSource(piece, (previous = this.pieceAt(start - 1, active)));)
          start = previous.start;
      time = Math.min(end, limit);
      yield { ...piece, start, end: time };
    }
  }

  /** A period around `time` in which nothing changes. It always contains `time`, so each step in `spans` makes progress. */
  private pieceAt(time: Time, active: Pick<ReadonlySet<string>, 'has'>): RotaSpan {
    let [start, end] = [-Infinity, Infinity];
    let gap: GapReason = 'restricted';
    for (const claim of this.claimsAt(time)) {
      start = Math.max(start, claim.start);
      end = Math.min(end, claim.end);
      if (!(start <= time && time < end))
        throw new RangeError(
          `the shift computed for ${time} in ${this.schedule.timeZone} doesn't contain that time`,
        );
      if (claim.duty && active.has(claim.duty.accountId)) return { ...claim.duty, start, end };
      if (claim.duty) gap = 'vacant';
      else if (claim.isPending && gap === 'restricted') gap = 'notStarted';
    }
    return { gap, start, end };
  }

  /** In the order of precedence. */
  private claimsAt(time: Time): readonly Claim[] {
    const holds = (claim: Claim | undefined): claim is Claim =>
      claim !== undefined && claim.start <= time && time < claim.end;
    if (!holds(this.ofOverrides[0])) this.ofOverrides = this.overrideClaims(time);
    const claims = [...this.ofOverrides];
    for (const [i, layer] of this.highestFirst) {
      const last = this.ofLayers[i];
      claims.push((this.ofLayers[i] = holds(last) ? last : this.layerClaim(i, layer, time)));
    }
    return claims;
  }

  /** The first claim has the period in which no override begins or ends. The others have the current overrides. */
  private overrideClaims(time: Time): readonly Claim[] {
    const edges = this.overrides.flatMap(({ start, end }) => [start, end]);
    const start = Math.max(...edges.filter((edge) => edge <= time));
    const end = Math.min(...edges.filter((edge) => edge > time));
    const current = this.latestFirst.filter((one) => one.start <= time && time < one.end);
    return [
      { start, end },
      ...current.map(({ accountId, number }) => ({ start, end, duty: { accountId, override: number } })),
    ];
  }

  private layerClaim(
    index: number,
    [accountIds, localStart, turnHours, windows]: StoredLayer,
    time: Time,
  ): Claim {
    const { clock } = this;
    const reading = clock.readingAt(time);
    const first = Date.parse(`${localStart}Z`);
    const length = turnHours * hour;
    const turn = Math.floor((reading - first) / length);
    const window = windowAt(windows, reading);
    const start = Math.max(window.start, turn < 0 ? -Infinity : first + turn * length);
    const end = Math.min(window.end, first + Math.max(0, turn + 1) * length);
    const period = { start: clock.timeOf(start), end: clock.timeOf(end) };
    if (!window.isInside) return period;
    if (turn < 0) return { ...period, isPending: true };
    return {
      ...period,
      duty: { accountId: accountIds[turn % accountIds.length] ?? '', layer: index + 1, turn },
    };
  }
}

function haveSameSource(a: RotaSpan, b: RotaSpan): boolean {
  if (a.gap !== undefined || b.gap !== undefined) return a.gap === b.gap;
  return a.override === b.override && a.layer === b.layer && a.turn === b.turn;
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
