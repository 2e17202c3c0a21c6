import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { Rota } from '../../../chat/people/rota.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { Actor } from '../../../chat/service/staff.js';
import type { OverrideRecord } from '../../../chat/tables/schedule-tables.js';
import { scheduleLimits } from '../../../model/content/on-call.js';
import type { Override, ShiftPart } from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import { Coverage } from './coverage.js';
import { onCallReasons } from './reasons.js';
import type { ScheduleChanges } from './schedule-changes.js';
import { findPeople } from './schedule-settings.js';

type NewOverride = Omit<OverrideRecord, 'number'>;

/** Milliseconds for which an ended override is stored at least, unless there are too many. */
const retention = 90 * day;

/** Exceptions to a schedule's layers. */
export class Overrides {
  constructor(
    private readonly context: ChatContext,
    private readonly changes: ScheduleChanges,
  ) {}

  /** A start in the past is moved to now. A repeated request returns the existing override. */
  async add(actor: Actor, name: string, { username, start, end }: ShiftPart): Promise<Override> {
    const { added } = await this.changes.change(actor, name, 'mayOverride', async (before, now) => {
      const accountId = (await findPeople(this.context.store, [username]))(username);
      const wanted = { accountId, ...remainderOf({ start, end }, now) };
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
      const past = removed.start < now ? [{ ...removed, end: now }] : [];
      const rota = new Rota(before.schedule, [...overrides.filter((one) => one !== removed), ...past]);
      return {
        after: await Coverage.of(this.context.store, rota),
        until: removed.end,
        note: { action: 'schedule.override-remove', before: textOf(before.toOverride(removed)) } as const,
      };
    });
  }

  /** Also drops old overrides, so that no job has to. */
  private async adding(
    before: Coverage,
    now: Time,
    action: 'schedule.override' | 'schedule.swap',
    wanted: readonly NewOverride[],
  ) {
    const { schedule, overrides } = before.rota;
    const { maxOverrides } = scheduleLimits;
    const records = wanted.map((one, i) => ({ ...one, number: schedule.lastOverride + i + 1 }));
    const open = [...overrides.filter(({ end }) => end > now), ...records];
    if (open.length > maxOverrides) throw new ChatError(onCallReasons.OVERRIDES_TOO_MANY);
    const oldest = confirmedTime(this.context) - retention;
    const ended = overrides.filter(({ end }) => end <= now && end > oldest).slice(-maxOverrides);
    const lastOverride = schedule.lastOverride + records.length;
    const after = await Coverage.of(
      this.context.store,
      new Rota({ ...schedule, lastOverride }, [...ended, ...open]),
    );
    const added = records.map((one) => after.toOverride(one));
    const until = Math.max(...records.map(({ end }) => end));
    return { after, added, until, note: { action, after: added.map(textOf).join('; ') } };
  }
}

/** Throws OVERRIDE_PERIOD_INVALID. */
function remainderOf(period: Pick<ShiftPart, 'start' | 'end'>, now: Time): Pick<ShiftPart, 'start' | 'end'> {
  const [start, end] = [Math.max(period.start, now), period.end];
  if (!(start < end && end <= now + scheduleLimits.maxOverrideDays * day))
    throw new ChatError(onCallReasons.OVERRIDE_PERIOD_INVALID);
  return { start, end };
}

/** The newest override that overlaps the period, if it has the same person and remaining time. */
function sameAs(wanted: NewOverride, { latestFirst }: Rota, now: Time): OverrideRecord | undefined {
  const newest = latestFirst.find(({ start, end }) => start < wanted.end && end > wanted.start);
  const isSame =
    newest?.accountId === wanted.accountId &&
    Math.max(newest.start, now) === wanted.start &&
    newest.end === wanted.end;
  return isSame ? newest : undefined;
}

function heldBy(coverage: Coverage, part: ShiftPart, now: Time): NewOverride {
  if (part.end <= now) throw new ChatError(onCallReasons.SWAP_INVALID);
  const { start, end } = remainderOf(part, now);
  let holder = '';
  for (const { accountId } of coverage.spans(start, end)) {
    if (!accountId || foldUsername(coverage.nameOf(accountId)) !== foldUsername(part.username))
      throw new ChatError(onCallReasons.SWAP_INVALID);
    holder = accountId;
  }
  return { accountId: holder, start, end };
}

function textOf({ username, start, end }: Override): string {
  return `${username} ${isoTime(start)} to ${isoTime(end)}`;
}
