import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { isTeamName } from '../../../chat/people/team-lookup.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { section } from '../../../export-format/export-part.js';
import { drillTables, type DrillAudience } from './tables.js';
import { drillLimits, drillReaches } from '../../../model/drill.js';
import { count, id, time, username } from '../../../export-format/line-fields.js';
import type { RowReader } from '../../../export-format/row-reader.js';
import type { NewEntry } from '../../../storage/kv/store.js';

const drillId = z.string().regex(/^[\w-]{1,64}$/);

const audience = z.strictObject({
  everybody: z.boolean(),
  account_ids: z.array(id).max(drillLimits.names),
  teams: z.array(z.string().refine(isTeamName)).max(drillLimits.names),
  email: z.literal(true).optional(),
});

const schemas = [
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

type DrillLine = z.infer<(typeof schemas)[number]>;

export const drillLines = section({
  position: 30,
  title: 'the drills',
  schemas,
  read: readDrillLines,
  toRows: (line) => [drillRow(line)],
  problem: (line, previous) => (follows(line, previous) ? undefined : 'is out of order'),
});

/** The schedule comes first, then each drill by id, followed by its results by account. */
function follows(line: DrillLine, previous: DrillLine | undefined): boolean {
  if (line.type === 'drill_schedule') return !previous;
  if (!previous || previous.type === 'drill_schedule') return line.type === 'drill';
  if (line.type === 'drill') return line.drill_id > previous.drill_id;
  return (
    line.drill_id === previous.drill_id &&
    (previous.type === 'drill' || line.account_id > previous.account_id)
  );
}

async function* readDrillLines(reader: RowReader): AsyncGenerator<DrillLine> {
  const schedule = (await readRow(reader, drillTables.schedule.at()))?.record;
  if (schedule)
    yield {
      type: 'drill_schedule',
      next_time: isoTime(schedule.nextTime),
      interval_days: schedule.intervalDays,
      ...describeAudience(schedule),
    };
  for await (const { record: drill } of reader.rows(drillTables.drill.range())) {
    yield {
      type: 'drill',
      drill_id: drill.id,
      create_time: isoTime(drill.createTime),
      ...describeAudience(drill),
    };
    for await (const { record } of reader.rows(drillTables.result.range(drill.id)))
      yield {
        type: 'drill_result',
        drill_id: drill.id,
        account_id: record.accountId,
        username: record.username,
        reach: record.reach,
        answer_time: record.answerTime === null ? null : isoTime(record.answerTime),
      };
  }
}

function drillRow(line: DrillLine): NewEntry {
  if (line.type === 'drill_result') {
    const { account_id: accountId, username, reach } = line;
    const answerTime = line.answer_time === null ? null : Date.parse(line.answer_time);
    return drillTables.result.at(line.drill_id, accountId).with({ accountId, username, reach, answerTime });
  }
  const to = {
    everybody: line.everybody,
    accountIds: line.account_ids,
    teams: line.teams,
    email: line.email,
  };
  if (line.type === 'drill_schedule')
    return drillTables.schedule
      .at()
      .with({ ...to, nextTime: Date.parse(line.next_time), intervalDays: line.interval_days });
  const drill = { ...to, id: line.drill_id, createTime: Date.parse(line.create_time) };
  // An import notifies nobody.
  return drillTables.drill.at(drill.id).with({ ...drill, state: 'sent' });
}

function describeAudience({ everybody, accountIds, teams, email }: DrillAudience): z.infer<typeof audience> {
  return { everybody, account_ids: [...accountIds], teams: [...teams], ...(email && { email }) };
}
