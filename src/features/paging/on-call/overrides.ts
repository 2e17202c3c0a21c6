import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { Rota } from '../../../chat/people/rota.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { Actor } from '../../../chat/service/staff.js';
import type { OverrideRecord } from '../../../chat/tables/schedule-tables.js';
import {
  scheduleLimits,
  type NewOverride,
  type Override,
  type ShiftPart,
} from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import { Coverage } from './coverage.js';
import { onCallReasons } from './reasons.js';
import type { ScheduleChanges } from './schedule-changes.js';
import { findPeople } from './schedule-settings.js';

type Unnumbered = Omit<OverrideRecord, 'number'>;

/** Old overrides that one change drops, as a commit has a limited size. */
const maxDropped = 100;

/** Exceptions to a schedule's layers. */
export class Overrides {
  constructor(
    private readonly context: ChatContext,
    private readonly changes: ScheduleChanges,
  ) {}

  /** A start in the past is moved to now. A repeated request returns the existing override. */
  async add(actor: Actor, name: string, { username, start, end, replaces }: NewOverride): Promise<Override> {
    const { added } = await this.changes.change(actor, name, 'mayOverride', async (before, now) => {
      const accountId = (await findPeople(this.context.store, [username]))(username);
      const replaced = replaces ? { replaces: replacedIn(before, replaces, accountId, now) } : {};
      const wanted = { accountId, ...remainderOf({ start, end }, now), ...replaced };
      const same = sameAs(wanted, before.rota, now);
      return same
        ? { after: before, added: [before.toOverride(same)] }
        : this.adding(before, now, 'schedule.override', [wanted]);
    });
    const [override] = added;
    if (!override) throw new TypeError('the override is missing');
    return override;
  }

  /** Each person takes the other's shift. Throws SWAP_INVALID unless both are on call for all that remains of their own. */
  async swap(actor: Actor, name: string, first: ShiftPart, second: ShiftPart): Promise<Override[]> {
    const { added } = await this.changes.change(actor, name, 'mayOverride', async (before, now) => {
      const [a, b] = [heldBy(before, first, now), heldBy(before, second, now)];
      if (a.accountId === b.accountId) throw new ChatError(onCallReasons.SWAP_INVALID);
      if (a.start < b.end && b.start < a.end) throw new ChatError(onCallReasons.SWAP_OVERLAPS);
      return this.adding(before, now, 'schedule.swap', [
        { ...a, accountId: b.accountId },
        { ...b, accountId: a.accountId },
      ]);
    });
    return added;
  }

  /** An override that has begun is cut off now, so that the past stays true. */
  async remove(actor: Actor, name: string, id: number): Promise<void> {
    await this.changes.change(actor, name, 'mayOverride', async (before, now) => {
      const { overrides } = before.rota;
      const removed = overrides.find(({ number, end }) => number === id && end > now);
      if (!removed) throw new ChatError(onCallReasons.OVERRIDE_NOT_FOUND);
      const rota = before.rota.with({
        overrides: overrides.flatMap((one) => (one === removed ? partBefore(one, now) : one)),
      });
      return {
        after: await Coverage.of(this.context.store, rota),
        periods: [{ start: Math.max(removed.start, now), end: removed.end }],
        note: { action: 'schedule.override-remove', before: textOf(before.toOverride(removed)) } as const,
      };
    });
  }

  /** Also drops old overrides, so that no job has to. */
  private async adding(
    before: Coverage,
    now: Time,
    action: 'schedule.override' | 'schedule.swap',
    wanted: readonly Unnumbered[],
  ) {
    const { schedule, overrides } = before.rota;
    const { maxOverrides, maxPastEntries, historyDays } = scheduleLimits;
    const records = wanted.map((one, i) => ({ ...one, number: schedule.lastOverride + i + 1 }));
    const open = [...overrides.filter(({ end }) => end > now), ...records];
    if (open.length > maxOverrides) throw new ChatError(onCallReasons.OVERRIDES_TOO_MANY);
    const oldest = confirmedTime(this.context) - historyDays * day;
    const ended = overrides.filter(({ end }) => end <= now);
    const dropped = Math.max(ended.filter(({ end }) => end <= oldest).length, ended.length - maxPastEntries);
    const lastOverride = schedule.lastOverride + records.length;
    const after = await Coverage.of(
      this.context.store,
      before.rota.with({
        schedule: { ...schedule, lastOverride },
        overrides: [...ended.slice(Math.min(dropped, maxDropped)), ...open],
      }),
    );
    const added = records.map((one) => after.toOverride(one));
    return { after, added, periods: records, note: { action, after: added.map(textOf).join('; ') } };
  }
}

/** What remains of an override that is cut off at `time`. */
export function partBefore(override: OverrideRecord, time: Time): readonly OverrideRecord[] {
  if (override.start >= time) return [];
  return [override.end <= time ? override : { ...override, end: time }];
}

/** The account id. Throws OVERRIDE_REPLACES_INVALID. */
function replacedIn(coverage: Coverage, username: string, standInId: string, now: Time): string {
  const name = foldUsername(username);
  const id = coverage.rota.participants(now).find((one) => foldUsername(coverage.nameOf(one)) === name);
  if (id === undefined || id === standInId) throw new ChatError(onCallReasons.OVERRIDE_REPLACES_INVALID);
  return id;
}

/** Throws OVERRIDE_PERIOD_INVALID. */
function remainderOf(period: Pick<ShiftPart, 'start' | 'end'>, now: Time): Pick<ShiftPart, 'start' | 'end'> {
  const [start, end] = [Math.max(period.start, now), period.end];
  if (!(start < end && end <= now + scheduleLimits.maxOverrideDays * day))
    throw new ChatError(onCallReasons.OVERRIDE_PERIOD_INVALID);
  return { start, end };
}

/** The newest override that competes with the wanted one, if it has the same people and remaining time. */
function sameAs(wanted: Unnumbered, { latestFirst }: Rota, now: Time): OverrideRecord | undefined {
  const competes = ({ replaces }: OverrideRecord): boolean =>
    !replaces || !wanted.replaces || [wanted.replaces, wanted.accountId].includes(replaces);
  const newest = latestFirst.find((one) => one.start < wanted.end && one.end > wanted.start && competes(one));
  const isSame =
    newest?.accountId === wanted.accountId &&
    newest.replaces === wanted.replaces &&
    Math.max(newest.start, now) === wanted.start &&
    newest.end === wanted.end;
  return isSame ? newest : undefined;
}

/** If others are on call during the shift too, the result replaces only its holder. */
function heldBy(coverage: Coverage, part: ShiftPart, now: Time): Unnumbered {
  if (part.end <= now) throw new ChatError(onCallReasons.SWAP_INVALID);
  const { start, end } = remainderOf(part, now);
  const shifts = coverage.shifts(start, end);
  const own = shifts.filter(
    ({ accountId }) => foldUsername(coverage.nameOf(accountId)) === foldUsername(part.username),
  );
  const last = own.at(-1);
  if (!last || last.end < end || own.some((one, i) => one.start > (own[i - 1]?.end ?? start)))
    throw new ChatError(onCallReasons.SWAP_INVALID);
  const { accountId } = last;
  return { accountId, start, end, ...(shifts.length > own.length && { replaces: accountId }) };
}

function textOf({ username, start, end, replaces }: Override): string {
  return `${username}${replaces ? ` for ${replaces}` : ''} ${isoTime(start)} to ${isoTime(end)}`;
}
