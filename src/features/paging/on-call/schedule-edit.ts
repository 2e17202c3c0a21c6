import { isDeepStrictEqual } from 'node:util';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { recordAt, type ScheduleRecord } from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { scheduleLimits, type EditTiming, type ScheduleSettings } from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import { limits } from '../../../storage/kv/limits.js';
import { Coverage } from './coverage.js';
import { onCallReasons } from './reasons.js';
import { closePast, readSeenRoster } from './schedule-history.js';
import { toRecord } from './schedule-settings.js';

export type Edit = {
  readonly after: Coverage;
  readonly effectiveTime: Time;
  /** The times from which shifts can differ: that of this edit, and that of a planned change that it discards. */
  readonly changeTimes: readonly Time[];
  /** It discards a planned change, although the caller hasn't asked for that. */
  readonly conflicts: boolean;
};

/** What saving these settings results in. It writes nothing. */
export async function editOf(
  context: ChatContext,
  before: Coverage,
  settings: ScheduleSettings,
  { replacesPlanned = false, ...timing }: EditTiming,
  now: Time,
): Promise<Edit> {
  const { store } = context;
  const effectiveTime = Math.max(timing.effectiveTime ?? now, now);
  if (!(effectiveTime <= now + scheduleLimits.maxOverrideDays * day))
    throw new ChatError(onCallReasons.SCHEDULE_EFFECTIVE_TIME_INVALID);
  const isDated = effectiveTime > now;
  const current = recordAt(before.schedule, now);
  const given = await toRecord(store, settings, current);
  const differs = !isDeepStrictEqual([given.timeZone, given.layers], [current.timeZone, current.layers]);
  const plan = isDated && differs ? ([effectiveTime, given.timeZone, given.layers] as const) : undefined;
  // A planned change holds whole settings, so it would undo any earlier edit.
  const planned = isDated || differs || replacesPlanned ? plan : current.planned;
  const discarded = isDeepStrictEqual(planned, current.planned) ? undefined : current.planned;
  const { timeZone, layers } = isDated ? current : given;
  const schedule: ScheduleRecord = { ...given, timeZone, layers, planned };
  if (tables.schedule.at(schedule.name).with(schedule).value.length > limits.valueBytes)
    throw new ChatError(onCallReasons.SCHEDULE_TOO_LARGE);
  const seen = await readSeenRoster(store, schedule.name);
  const past = closePast(context, before, { now, seen, changesSettings: differs && !isDated });
  return {
    after: await Coverage.of(store, past.with({ schedule })),
    effectiveTime,
    changeTimes: [effectiveTime, ...(discarded ? [discarded[0]] : [])],
    conflicts: discarded !== undefined && !replacesPlanned,
  };
}
