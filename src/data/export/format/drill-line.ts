import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { isTeamName } from '../../../chat/people/team-lookup.js';
import type { DrillAudience } from '../../../features/drills/tables.js';
import { readRecord } from '../../../chat/store-access/optimistic.js';
import { drillTables } from '../../../features/drills/tables.js';
import { drillLimits, drillReaches } from '../../../model/drill.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { count, id, time, username } from './line-fields.js';

const drillId = z.string().regex(/^[\w-]{1,64}$/);

const audience = z.strictObject({
  everybody: z.boolean(),
  account_ids: z.array(id).max(drillLimits.names),
  teams: z.array(z.string().refine(isTeamName)).max(drillLimits.names),
  /** Since version 7. */
  email: z.literal(true).optional(),
});

/** Since version 6. */
export const drillLines = [
  audience.extend({
    type: z.literal('drill_schedule'),
    next_time: time,
    interval_days: count.max(drillLimits.intervalDays),
  }),
  audience.extend({ type: z.literal('drill'), drill_id: drillId, create_time: time }),
  z.strictObject({
    type: z.literal('drill_result'),
    drill_id: drillId,
    account_id: id,
    username,
    reach: z.enum(drillReaches),
    answer_time: time.nullable(),
  }),
] as const;

export type DrillLine = z.infer<(typeof drillLines)[number]>;

export function isDrillLine(line: { readonly type: string }): line is DrillLine {
  return line.type === 'drill_schedule' || line.type === 'drill' || line.type === 'drill_result';
}

export async function hasEmailDrill(reader: MomentReader): Promise<boolean> {
  for await (const { value } of reader.entries(drillTables.drill.range()))
    if (drillTables.drill.decode(value).email) return true;
  return (await readRecord(reader, drillTables.schedule.key(), drillTables.schedule))?.record.email === true;
}

/** The schedule comes first, then each drill by id, followed by its results by account. */
export function followsDrillLine(line: DrillLine, before: DrillLine | undefined): boolean {
  if (line.type === 'drill_schedule') return !before;
  if (!before || before.type === 'drill_schedule') return line.type === 'drill';
  if (line.type === 'drill') return line.drill_id > before.drill_id;
  return (
    line.drill_id === before.drill_id && (before.type === 'drill' || line.account_id > before.account_id)
  );
}

export async function* exportDrills(reader: MomentReader): AsyncGenerator<DrillLine> {
  const schedule = (await readRecord(reader, drillTables.schedule.key(), drillTables.schedule))?.record;
  if (schedule)
    yield {
      type: 'drill_schedule',
      next_time: isoTime(schedule.nextTime),
      interval_days: schedule.intervalDays,
      ...describeAudience(schedule),
    };
  for await (const entry of reader.entries(drillTables.drill.range())) {
    const drill = drillTables.drill.decode(entry.value);
    yield {
      type: 'drill',
      drill_id: drill.id,
      create_time: isoTime(drill.createTime),
      ...describeAudience(drill),
    };
    for await (const { value } of reader.entries(drillTables.result.range(drill.id))) {
      const result = drillTables.result.decode(value);
      yield {
        type: 'drill_result',
        drill_id: drill.id,
        account_id: result.accountId,
        username: result.username,
        reach: result.reach,
        answer_time: result.answerTime === null ? null : isoTime(result.answerTime),
      };
    }
  }
}

export function drillRow(line: DrillLine): NewEntry {
  if (line.type === 'drill_result') {
    const value = drillTables.result.encode({
      accountId: line.account_id,
      username: line.username,
      reach: line.reach,
      answerTime: line.answer_time === null ? null : Date.parse(line.answer_time),
    });
    return { key: drillTables.result.key(line.drill_id, line.account_id), value };
  }
  const to = {
    everybody: line.everybody,
    accountIds: line.account_ids,
    teams: line.teams,
    email: line.email,
  };
  if (line.type === 'drill_schedule') {
    const schedule = { ...to, nextTime: Date.parse(line.next_time), intervalDays: line.interval_days };
    return { key: drillTables.schedule.key(), value: drillTables.schedule.encode(schedule) };
  }
  const drill = { ...to, id: line.drill_id, createTime: Date.parse(line.create_time) };
  // An import notifies nobody.
  return {
    key: drillTables.drill.key(drill.id),
    value: drillTables.drill.encode({ ...drill, state: 'sent' }),
  };
}

function describeAudience({ everybody, accountIds, teams, email }: DrillAudience): z.infer<typeof audience> {
  return { everybody, account_ids: [...accountIds], teams: [...teams], ...(email && { email }) };
}
