import type { Time } from '../../../chat/context/types.js';
import type { Rota, RotaGap, RotaShift, RotaSpan } from '../../../chat/people/rota.js';
import { readAvailable, readRotas } from '../../../chat/people/schedule-lookup.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { OverrideRecord, ScheduleRecord } from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Override, Shift } from '../../../model/content/on-call.js';
import type { Store } from '../../../storage/kv/store.js';

/** A schedule together with the current state of its people's accounts. */
export class Coverage {
  /** `usernames`: by account id, without deleted accounts. `available`: the accounts that can be on call. */
  private constructor(
    readonly rota: Rota,
    private readonly usernames: ReadonlyMap<string, string>,
    readonly available: ReadonlyMap<string, string>,
  ) {}

  static async of(store: Store, rota: Rota): Promise<Coverage> {
    const ids = [...new Set([...rota.participants(0), ...rota.schedule.ownerIds])];
    const profiles = await read(
      store,
      ids.map((id) => tables.profile.at(id)),
    );
    const usernames = profiles.flatMap((row) =>
      row && row.record.state !== 'deleting' ? [[row.parts[0], row.record.username] as const] : [],
    );
    return new Coverage(rota, new Map(usernames), await readAvailable(store, ids));
  }

  /** Includes the ended overrides, because a current shift can have begun where one of them ended. */
  static async read(store: Store, schedule: ScheduleRecord): Promise<Coverage> {
    const [rota] = await readRotas(store, [schedule], 0);
    if (!rota) throw new TypeError('each schedule has a rota');
    return Coverage.of(store, rota);
  }

  get schedule(): ScheduleRecord {
    return this.rota.schedule;
  }

  /** Empty for a deleted account. */
  nameOf(accountId: string): string {
    return this.usernames.get(accountId) ?? '';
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

  /** Computes no more shifts than it needs. */
  firstShift(from: Time, until: Time, test: (shift: RotaShift) => boolean = () => true): Shift | undefined {
    for (const span of this.spans(from, until))
      if (span.gap === undefined && test(span)) return this.toShift(span);
    return undefined;
  }

  toShift({ accountId, start, end, layer, override }: RotaShift): Shift {
    const source = override === undefined ? { layer } : { overrideId: override };
    return { accountId, username: this.nameOf(accountId), start, end, ...source };
  }

  toOverride({ number, accountId, start, end }: OverrideRecord): Override {
    return { id: number, username: this.nameOf(accountId), start, end };
  }
}

/** The people whose time on call differs within a period, by account id, each with the first instant that differs. */
export function changesBetween(
  before: Coverage | undefined,
  after: Coverage | undefined,
  from: Time,
  until: Time,
): ReadonlyMap<string, Time> {
  const spansOf = (one: Coverage | undefined): readonly Pick<RotaSpan, 'end' | 'accountId'>[] =>
    one ? [...one.spans(from, until)] : [{ end: until }];
  const [old, fresh] = [spansOf(before), spansOf(after)];
  const changes = new Map<string, Time>();
  for (let [time, i, j] = [from, 0, 0]; time < until;) {
    const [a, b] = [old[i], fresh[j]];
    if (!a || !b) break;
    if (a.accountId !== b.accountId)
      for (const id of [a.accountId, b.accountId]) if (id && !changes.has(id)) changes.set(id, time);
    time = Math.min(a.end, b.end);
    if (a.end === time) i += 1;
    if (b.end === time) j += 1;
  }
  return changes;
}
