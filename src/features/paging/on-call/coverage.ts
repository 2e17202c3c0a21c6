import type { Time } from '../../../chat/context/types.js';
import type { Rota, RotaGap, RotaShift, RotaSpan } from '../../../chat/people/rota.js';
import type { Period } from '../../../chat/people/rotation.js';
import { readAvailable, readRotas, withTeams } from '../../../chat/people/schedule-lookup.js';
import { read } from '../../../chat/store-access/read-rows.js';
import {
  teamOfEntry,
  type OverrideRecord,
  type ScheduleRecord,
} from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { deletedName, scheduleLimits, type Override, type Shift } from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import type { Store } from '../../../storage/kv/store.js';

/** A schedule together with the current state of its people's accounts. */
export class Coverage {
  /** `usernames`: by account id, without deleted accounts. `available`: the accounts that can be on call. */
  private constructor(
    readonly rota: Rota,
    private readonly usernames: ReadonlyMap<string, string>,
    readonly available: ReadonlyMap<string, string>,
  ) {}

  static async of(store: Store, given: Rota): Promise<Coverage> {
    const [rota = given] = await withTeams(store, [given]);
    const replaced = rota.overrides.flatMap(({ replaces }) => replaces ?? []);
    const ids = [...new Set([...rota.participants(0), ...replaced, ...rota.schedule.ownerIds])];
    const profiles = await read(
      store,
      ids.map((id) => tables.profile.at(id)),
    );
    const usernames = profiles.flatMap((row) =>
      row && row.record.state !== 'deleting' ? [[row.parts[0], row.record.username] as const] : [],
    );
    return new Coverage(rota, new Map(usernames), await readAvailable(store, ids));
  }

  /** Includes the whole history, so it has the shifts of any period. */
  static async read(store: Store, schedule: ScheduleRecord): Promise<Coverage> {
    const [rota] = await readRotas(store, [schedule], 0);
    if (!rota) throw new TypeError('each schedule has a rota');
    return Coverage.of(store, rota);
  }

  /** As it is stored. See `recordAt` for the settings that hold now. */
  get schedule(): ScheduleRecord {
    return this.rota.schedule;
  }

  /** Empty for a deleted account. */
  nameOf(accountId: string): string {
    return this.usernames.get(accountId) ?? '';
  }

  /** Of a layer's entry, which can be a team. */
  nameOfEntry(entry: string): string {
    return teamOfEntry(entry) ?? this.nameOf(entry);
  }

  spans(from: Time, until: Time): Iterable<RotaSpan> {
    return this.rota.spans(from, until, this.available);
  }

  shifts(from: Time, until: Time): readonly RotaShift[] {
    return [...this.spans(from, until)].filter((span) => span.gap === undefined);
  }

  gaps(from: Time, until: Time): readonly RotaGap[] {
    return [...this.spans(from, until)].filter((span) => span.gap !== undefined);
  }

  /** Of everyone who is on call, the lowest layer first. */
  shiftsAt(time: Time): readonly Shift[] {
    const shifts = new Map(this.shifts(time, time + 1).map((one) => [one.accountId, this.toShift(one)]));
    return this.rota.servingAt(time, this.available).flatMap((id) => shifts.get(id) ?? []);
  }

  /** Computes no more shifts than it needs. */
  firstShift(from: Time, until: Time, test: (shift: RotaShift) => boolean = () => true): Shift | undefined {
    for (const span of this.spans(from, until))
      if (span.gap === undefined && test(span)) return this.toShift(span);
    return undefined;
  }

  toShift({ accountId, start, end, layer, override, team }: RotaShift): Shift {
    const source = override === undefined ? { layer } : { overrideId: override };
    const username = this.nameOf(accountId) || deletedName;
    return { accountId, username, start, end, ...source, ...(team !== undefined && { team }) };
  }

  toOverride({ number, accountId, start, end, replaces }: OverrideRecord): Override {
    const replaced = replaces !== undefined && { replaces: this.nameOf(replaces) || deletedName };
    return { id: number, username: this.nameOf(accountId) || deletedName, start, end, ...replaced };
  }
}

/** The people whose time on call differs within some periods, by account id, each with the first instant that differs. */
export function changesBetween(
  before: Coverage | undefined,
  after: Coverage | undefined,
  periods: readonly Period[],
): ReadonlyMap<string, Time> {
  const changes = new Map<string, Time>();
  for (const period of periods) {
    const [old, fresh] = [edgesOf(before, period), edgesOf(after, period)];
    for (const id of new Set([...old.keys(), ...fresh.keys()])) {
      const [a, b] = [old.get(id) ?? [], fresh.get(id) ?? []];
      const differing = (a.length > b.length ? a : b).findIndex((_, i) => a[i] !== b[i]);
      const times = [a[differing], b[differing], changes.get(id)].filter((time) => time !== undefined);
      if (differing >= 0) changes.set(id, Math.min(...times));
    }
  }
  return new Map([...changes].sort(([, a], [, b]) => a - b));
}

/** The periods in which the effect of an edit is looked for. */
export function periodsFrom(times: readonly Time[]): readonly Period[] {
  return times.map((start) => ({ start, end: start + scheduleLimits.maxPeriodDays * day }));
}

/** By account id, the instants at which a person goes on and off call. */
function edgesOf(coverage: Coverage | undefined, period: Period): ReadonlyMap<string, readonly Time[]> {
  const edges = new Map<string, Time[]>();
  for (const { accountId, start, end } of coverage?.shifts(period.start, period.end) ?? []) {
    const own = edges.get(accountId) ?? [];
    edges.set(accountId, own);
    if (own.at(-1) === start) own.pop();
    else own.push(Math.max(start, period.start));
    own.push(Math.min(end, period.end));
  }
  return edges;
}
