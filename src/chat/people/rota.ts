// Computes who is on call. Time is divided into eras, each with the settings that held then: the past ones, the stored
// ones, and the planned ones. Within an era, `Rotation` computes each layer, and this file combines them with the overrides.
import type { GapReason } from '../../model/content/on-call.js';
import { WallClock } from '../../platform/time/wall-clock.js';
import type { Time } from '../context/types.js';
import {
  teamOfEntry,
  type OverrideRecord,
  type PastSettings,
  type ScheduleRecord,
  type StoredSettings,
} from '../tables/schedule-tables.js';
import { Rotation, type Period } from './rotation.js';

/** Ids of the accounts that can be on call now. */
type Active = Pick<ReadonlySet<string>, 'has'>;
/** Account ids by a team's name. A deleted team has none. */
type Teams = ReadonlyMap<string, readonly string[]>;

/** `layer`: from 1. `turn`: from 0, at the layer's start. `override`: its number. */
type Duty = { readonly accountId: string; readonly team?: string } & (
  | { readonly layer: number; readonly turn: number; readonly override?: never }
  | { readonly override: number; readonly layer?: never; readonly turn?: never }
);

/** An unbroken part of one person's turn or override. It includes `start`, but not `end`. */
export type RotaShift = Period & Duty & { readonly gap?: never };
export type RotaGap = Period & { readonly gap: GapReason; readonly accountId?: never };
export type RotaSpan = RotaShift | RotaGap;

/** A period in which nothing changes. `gap` counts only if there are no duties. */
type Piece = Period & { readonly duties: readonly Duty[]; readonly gap: GapReason };

/** A past era can have its own `teams` and `active`. `rotations`: the highest first, and made when they're needed. */
type Era = Period & {
  readonly settings: StoredSettings;
  readonly teams?: Teams;
  readonly active?: Active;
  rotations?: readonly Rotation[];
};

/** The most telling reason for a gap is the last. */
const gapRanks: readonly GapReason[] = ['restricted', 'ended', 'notStarted', 'vacant'];

type RotaParts = Pick<Rota, 'schedule' | 'overrides' | 'history' | 'teams'>;

/** A schedule with its overrides, its past settings and its teams. It does no I/O. */
export class Rota {
  readonly latestFirst: readonly OverrideRecord[];
  private readonly eras: readonly Era[];
  private readonly clocks = new Map<string, WallClock>();
  /** The latest result of `overridesAt`. */
  private current: (Period & { readonly overrides: readonly OverrideRecord[] }) | undefined;

  /** `history`: the oldest first. The oldest settings also stand for all earlier times. */
  constructor(
    readonly schedule: ScheduleRecord,
    readonly overrides: readonly OverrideRecord[],
    readonly history: readonly PastSettings[] = [],
    readonly teams: Teams = new Map(),
  ) {
    this.latestFirst = overrides.toSorted((a, b) => b.number - a.number);
    const [effectiveTime = Infinity, timeZone = '', layers] = schedule.planned ?? [];
    const eras = [
      ...history.map(pastEra),
      { end: effectiveTime, settings: schedule },
      ...(layers ? [{ end: Infinity, settings: { timeZone, layers } }] : []),
    ];
    this.eras = eras.map((era, i) => ({ ...era, start: eras[i - 1]?.end ?? -Infinity }));
  }

  with(parts: Partial<RotaParts>): Rota {
    const { schedule = this.schedule, overrides = this.overrides } = parts;
    return new Rota(schedule, overrides, parts.history ?? this.history, parts.teams ?? this.teams);
  }

  /** Use this instead of the record's fields, which a planned change outdates without a write. */
  settingsAt(time: Time): StoredSettings {
    return this.eraAt(time).settings;
  }

  clockAt(time: Time): WallClock {
    return this.clockOf(this.settingsAt(time));
  }

  /** The account ids and teams (see `StoredLayer`) in the layers and overrides that end after `time`. */
  entries(time: Time): readonly string[] {
    return this.listed(time, (entry) => [entry]);
  }

  /** Account ids of the people in the layers, teams and overrides that end after `time`. */
  participants(time: Time): readonly string[] {
    return this.listed(time, (entry, era) => this.peopleOf(entry, era));
  }

  /** The accounts that `servingAt` asks about. */
  candidatesAt(time: Time): readonly string[] {
    const era = this.eraAt(time);
    const inLayers = this.rotationsOf(era).flatMap((rotation) => {
      const claim = rotation.claimAt(time);
      return claim.idle ? [] : this.peopleOf(claim.entry, era);
    });
    const { overrides } = this.overridesAt(time);
    const inOverrides = overrides.flatMap(({ accountId, replaces = '' }) => [accountId, replaces]);
    return [...inOverrides, ...inLayers].filter((id) => id !== '');
  }

  /** Account ids of everyone who is on call, the lowest layer first. */
  servingAt(time: Time, active: Active): readonly string[] {
    return this.pieceAt(time, active).duties.map(({ accountId }) => accountId);
  }

  /**
   * Account ids of those whose turn comes next in each layer that counts at `time`, or of their stand-ins, other than
   * whoever is on call. If those layers have nobody else, it is the highest layer that has somebody.
   */
  nextInRotation(time: Time, active: Active): readonly string[] {
    const next = this.nextPeople(time, active);
    if (next.length > 0) return next;
    // Overrides give all coming turns to people who are on call. Paging someone whom they relieve beats paging nobody.
    const overrides = this.overrides.filter(({ replaces }) => replaces !== undefined);
    return this.with({ overrides }).nextPeople(time, active, this.servingAt(time, active));
  }

  private nextPeople(time: Time, active: Active, serving = this.servingAt(time, active)): readonly string[] {
    const counting = new Set(
      this.with({ overrides: [] })
        .pieceAt(time, active)
        .duties.map(({ layer }) => layer),
    );
    // Somebody who is replaced now is away, even if they are back for their turn.
    const { partial: current } = this.usableAt(time, active);
    const firstOf = (rotation: Rotation): readonly string[] => {
      const from = rotation.claimAt(time).idle ? time : rotation.nextHandoff(time);
      const era = this.eraAt(from);
      const then = this.rotationsOf(era).find(({ number }) => number === rotation.number);
      for (const { entry, start } of from < Infinity && then ? then.queueAt(from) : []) {
        const { whole, partial } = this.usableAt(start, active);
        const ids = (whole ? [whole.accountId] : this.peopleOf(entry, era))
          .map((accountId) => substitute({ accountId, override: 0 }, partial, active))
          .map((duty) => substitute(duty, current, active).accountId)
          .filter((id) => active.has(id) && !serving.includes(id));
        if (ids.length > 0) return [...new Set(ids)];
      }
      return [];
    };
    const all = this.rotationsOf(this.eraAt(time)).map((rotation) => ({
      counts: counting.has(rotation.number),
      ids: firstOf(rotation),
    }));
    const next = all.toReversed().flatMap(({ counts, ids }) => (counts ? ids : []));
    return next.length > 0 ? [...new Set(next)] : (all.find(({ ids }) => ids.length > 0)?.ids ?? []);
  }

  /** The first instant after `time` at which `candidatesAt` can change. */
  nextChange(time: Time): Time {
    const era = this.eraAt(time);
    const ends = this.rotationsOf(era).map((rotation) => rotation.claimAt(time).end);
    return Math.min(era.end, this.overridesAt(time).end, ...ends);
  }

  /** When the next turn of any layer begins, by the settings that hold at `time`. */
  nextHandoff(time: Time): Time | undefined {
    const next = Math.min(...this.rotationsOf(this.eraAt(time)).map((one) => one.nextHandoff(time)));
    return next < Infinity ? next : undefined;
  }

  /**
   * The shifts and gaps that overlap a period, ordered by their starts and without holes. Shifts of different people can
   * overlap. A shift is whole, so it can begin before the period and end after it. A gap is cut to the period, because it
   * can be endless.
   */
  *spans(from: Time, until: Time, active: Active): Generator<RotaSpan> {
    type Growing = RotaSpan & { start: Time; end: Time };
    // A span waits until it and all earlier ones are complete.
    const waiting: Growing[] = [];
    let open = new Map<string, Growing>();
    for (let time = from; from < until && (time < until || open.size > 0);) {
      const { duties, gap, end } = this.pieceAt(time, active);
      const next = new Map<string, Growing>();
      for (const source of duties.length > 0 ? duties : [{ gap }]) {
        const isGap = 'gap' in source;
        const key = isGap ? source.gap : keyOf(source);
        let span = open.get(key);
        if (time >= until && (isGap || !span)) continue;
        if (!span) waiting.push((span = { ...source, start: time, end }));
        span.end = isGap ? Math.min(end, until) : end;
        next.set(key, span);
      }
      if (time === from && duties.length > 0) {
        this.extendBack(next, from, active);
        waiting.sort((a, b) => a.start - b.start);
      }
      [open, time] = [next, duties.length > 0 ? end : Math.min(end, until)];
      const growing = new Set(open.values());
      const complete = waiting.findIndex((span) => growing.has(span));
      yield* waiting.splice(0, complete < 0 ? waiting.length : complete);
    }
  }

  /** Moves the start of each shift, by its key, back to where it has begun. */
  private extendBack(shifts: ReadonlyMap<string, { start: Time }>, from: Time, active: Active): void {
    for (let [time, keys] = [from, new Set(shifts.keys())]; keys.size > 0;) {
      const { start, duties } = this.pieceAt(time - 1, active);
      const earlier = keys;
      [time, keys] = [start, new Set(duties.map(keyOf).filter((key) => earlier.has(key)))];
      for (const [key, shift] of shifts) if (keys.has(key)) shift.start = start;
    }
  }

  /** The piece always contains `time`, so each step in `spans` makes progress. */
  private pieceAt(time: Time, activeNow: Active): Piece {
    const era = this.eraAt(time);
    const active = era.active ?? activeNow;
    const { overrides, ...unchanged } = this.overridesAt(time);
    let [start, end] = [Math.max(era.start, unchanged.start), Math.min(era.end, unchanged.end)];
    const { whole, partial } = this.usableAt(time, active);
    let duties: readonly Duty[] = whole ? [substitute(dutyOf(whole), partial, active)] : [];
    let gap: GapReason = overrides.some(({ replaces }) => replaces === undefined) ? 'vacant' : 'restricted';
    for (const rotation of whole ? [] : this.rotationsOf(era)) {
      const claim = rotation.claimAt(time);
      [start, end] = [Math.max(start, claim.start), Math.min(end, claim.end)];
      const reason = claim.idle ?? 'vacant';
      if (gapRanks.indexOf(reason) > gapRanks.indexOf(gap)) gap = reason;
      if (claim.idle) continue;
      const team = teamOfEntry(claim.entry);
      const source = { layer: rotation.number, turn: claim.turn, ...(team !== undefined && { team }) };
      const serving = this.peopleOf(claim.entry, era)
        .map((accountId) => substitute({ accountId, ...source }, partial, active))
        .filter(({ accountId }) => active.has(accountId));
      duties = [...serving, ...duties];
      if (serving.length > 0 && !rotation.isAlongside) break;
    }
    if (!(start <= time && time < end))
      throw new RangeError(
        `the shift computed for ${time} in ${era.settings.timeZone} doesn't contain that time`,
      );
    // Somebody who has two turns at once has one shift.
    const seen = new Set<string>();
    return { start, end, gap, duties: duties.filter(({ accountId: id }) => !seen.has(id) && seen.add(id)) };
  }

  /** The latest override that replaces everyone, and the later ones that replace one person, the oldest first. */
  private usableAt(
    time: Time,
    active: Active,
  ): { readonly whole: OverrideRecord | undefined; readonly partial: readonly OverrideRecord[] } {
    const usable = this.overridesAt(time).overrides.filter(({ accountId }) => active.has(accountId));
    const whole = usable.find(({ replaces }) => replaces === undefined);
    return { whole, partial: usable.slice(0, whole && usable.indexOf(whole)).reverse() };
  }

  /** The overrides that hold, the latest first, and the period in which none begins or ends. */
  private overridesAt(time: Time): Period & { readonly overrides: readonly OverrideRecord[] } {
    if (this.current && this.current.start <= time && time < this.current.end) return this.current;
    let [start, end] = [-Infinity, Infinity];
    for (const one of this.overrides) {
      if (one.start <= time) start = Math.max(start, one.end <= time ? one.end : one.start);
      if (one.end > time) end = Math.min(end, one.start > time ? one.start : one.end);
    }
    const overrides = this.latestFirst.filter((one) => one.start <= time && time < one.end);
    return (this.current = { start, end, overrides });
  }

  private listed(time: Time, expand: (entry: string, era: Era) => readonly string[]): readonly string[] {
    const inLayers = this.eras
      .filter(({ end }) => end > time)
      .flatMap((era) => {
        const running = this.rotationsOf(era).filter((one) => !one.hasEnded(time));
        const entries = new Set(running.reverse().flatMap((one) => one.entries));
        return [...entries].flatMap((entry) => expand(entry, era));
      });
    const inOverrides = this.overrides.filter(({ end }) => end > time).map(({ accountId }) => accountId);
    return [...new Set([...inLayers, ...inOverrides])].filter((id) => id !== '');
  }

  private peopleOf(entry: string, era: Era): readonly string[] {
    const team = teamOfEntry(entry);
    return team === undefined ? [entry] : (era.teams?.get(team) ?? this.teams.get(team) ?? []);
  }

  private eraAt(time: Time): Era {
    const era = this.eras.findLast(({ start }) => start <= time);
    if (!era) throw new RangeError(`${time} is not a time`);
    return era;
  }

  private rotationsOf(era: Era): readonly Rotation[] {
    return (era.rotations ??= era.settings.layers
      .map((layer, i) => new Rotation(i + 1, layer, this.clockOf(era.settings)))
      .reverse());
  }

  private clockOf({ timeZone }: StoredSettings): WallClock {
    const clock = this.clocks.get(timeZone) ?? new WallClock(timeZone);
    this.clocks.set(timeZone, clock);
    return clock;
  }
}

function pastEra(settings: PastSettings): Omit<Era, 'start'> {
  if (!settings.roster) return { end: settings.until, settings };
  const [absent, teams] = [new Set(['', ...settings.roster[0]]), new Map(settings.roster[1])];
  return { end: settings.until, settings, teams, active: { has: (id) => !absent.has(id) } };
}

function dutyOf({ accountId, number }: OverrideRecord): Duty {
  return { accountId, override: number };
}

/**
 * Applies the overrides that replace one person, the oldest first. A stand-in can be replaced in turn. The stand-in of
 * somebody who is gone also takes vacant turns, because a deleted account leaves those.
 */
function substitute(duty: Duty, overrides: readonly OverrideRecord[], active: Active): Duty {
  let result = duty;
  for (const one of overrides) {
    const { replaces = '' } = one;
    const isLeftBehind = result.accountId === '' && !active.has(replaces);
    if (replaces === duty.accountId || replaces === result.accountId || isLeftBehind) result = dutyOf(one);
  }
  return result;
}

/** Adjacent duties with the same key are one shift. */
function keyOf({ accountId, layer, turn, override, team }: Duty): string {
  return `${accountId} ${layer ?? ''} ${turn ?? ''} ${override ?? ''} ${team ?? ''}`;
}
