import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { isTeamName } from '../../../chat/people/team-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import {
  teamOfEntry,
  type Roster,
  type ScheduleRecord,
  type StoredLayer,
} from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { accountField } from '../../../export-format/export-part.js';
import { count, id, seq, time } from '../../../export-format/line-fields.js';
import { sectionOfTable } from '../../../export-format/table-lines.js';
import { scheduleLimits } from '../../../model/content/on-call.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import { problemOfLayer } from './schedule-settings.js';
import { onCallTables } from './tables.js';

const name = z.string().refine((text) => isTeamName(text) && foldUsername(text) === text);
const instant = time.refine((text) => Date.parse(text) >= 0);
const zone = z.string().refine((text) => WallClock.zoneNamed(text) !== undefined);
const team = z.string().refine((entry) => name.safeParse(teamOfEntry(entry)).success);
const layer = z.strictObject({
  account_ids: z.array(z.union([id, z.literal(''), team])),
  start: z.string(),
  turn_hours: count,
  restrictions: z.array(z.tuple([count, count])),
  from: z.string().min(1).optional(),
  end: z.string().min(1).optional(),
  alongside: z.literal(true).optional(),
  skips_uncovered: z.literal(true).optional(),
});
const layers = z
  .array(layer.refine((one) => !problemOfLayer(toLayer(one))))
  .min(1)
  .max(scheduleLimits.maxLayers);

function toLayer(line: z.infer<typeof layer>): StoredLayer {
  const { from = '', end = '', alongside = false, skips_uncovered: skips = false } = line;
  const plain = [line.account_ids, line.start, line.turn_hours, line.restrictions] as const;
  const options = [from, end, alongside, skips] as const;
  return options.some(Boolean) ? [...plain, options] : plain;
}

function fromLayer([entries, start, hours, windows, options]: StoredLayer): z.infer<typeof layer> {
  const [from, end, alongside, skips] = options ?? [];
  return {
    account_ids: [...entries],
    start,
    turn_hours: hours,
    restrictions: windows.map(([opens, closes]): [number, number] => [opens, closes]),
    ...(from ? { from } : {}),
    ...(end ? { end } : {}),
    ...(alongside && { alongside }),
    ...(skips && { skips_uncovered: skips }),
  };
}

const scheduleLine = z.strictObject({
  type: z.literal('on_call_schedule'),
  name,
  time_zone: zone,
  layers,
  owner_ids: z.array(id).max(scheduleLimits.maxOwners),
  version: seq,
  last_override: count,
  planned: z.strictObject({ effective_time: instant, time_zone: zone, layers }).optional(),
});

function toSchedule({ planned, ...line }: z.infer<typeof scheduleLine>): ScheduleRecord {
  return {
    name: line.name,
    timeZone: line.time_zone,
    layers: line.layers.map(toLayer),
    ownerIds: line.owner_ids,
    version: line.version,
    lastOverride: line.last_override,
    planned: planned && [Date.parse(planned.effective_time), planned.time_zone, planned.layers.map(toLayer)],
  };
}

export const scheduleLines = sectionOfTable({
  table: tables.schedule,
  position: 70,
  title: 'the on-call schedules',
  noun: 'a schedule',
  schema: scheduleLine,
  toLine: ({ record: { planned, ...record } }) => ({
    name: record.name,
    time_zone: record.timeZone,
    layers: record.layers.map(fromLayer),
    owner_ids: [...record.ownerIds],
    version: record.version,
    last_override: record.lastOverride,
    ...(planned && {
      planned: {
        effective_time: isoTime(planned[0]),
        time_zone: planned[1],
        layers: planned[2].map(fromLayer),
      },
    }),
  }),
  toRows: (line) => [tables.schedule.at(line.name).with(toSchedule(line))],
});

export const overrideLines = sectionOfTable({
  table: tables.override,
  position: 71,
  title: 'the overrides',
  noun: 'an override',
  schema: z.strictObject({
    type: z.literal('on_call_override'),
    name,
    number: seq,
    account_id: id,
    start_time: instant,
    end_time: instant,
    replaces_id: id.optional(),
  }),
  toLine: ({ parts, record }) => ({
    name: parts[0],
    number: record.number,
    account_id: record.accountId,
    start_time: isoTime(record.start),
    end_time: isoTime(record.end),
    ...(record.replaces !== undefined && { replaces_id: record.replaces }),
  }),
  toRows({ name, number, account_id: accountId, start_time, end_time, replaces_id: replaces }) {
    const [start, end] = [Date.parse(start_time), Date.parse(end_time)];
    return [tables.override.at(name, end, number).with({ number, accountId, start, end, replaces })];
  },
});

export const creatorLines = sectionOfTable({
  table: tables.scheduleCreator,
  position: 72,
  title: 'the creators of schedules',
  noun: 'a creator',
  schema: z.strictObject({ type: z.literal('on_call_creator'), name, account_id: id.or(z.literal('')) }),
  toLine: ({ parts, record }) => ({ name: parts[0], account_id: record.accountId }),
  toRows: (line) => [tables.scheduleCreator.at(line.name).with({ accountId: line.account_id })],
});

export const pastSettingsLines = sectionOfTable({
  table: tables.pastSettings,
  position: 95,
  title: 'the past settings of schedules',
  noun: "a schedule's past settings",
  schema: z.strictObject({
    type: z.literal('on_call_past_settings'),
    name,
    end_time: instant,
    time_zone: zone,
    layers,
    roster: z
      .strictObject({
        absent_ids: z.array(id),
        teams: z.array(z.strictObject({ name, account_ids: z.array(id) })),
      })
      .optional(),
  }),
  toLine: ({ parts, record: { roster, ...record } }) => ({
    name: parts[0],
    end_time: isoTime(record.until),
    time_zone: record.timeZone,
    layers: record.layers.map(fromLayer),
    ...(roster && {
      roster: {
        absent_ids: [...roster[0]],
        teams: roster[1].map(([name, ids]) => ({ name, account_ids: [...ids] })),
      },
    }),
  }),
  toRows(line) {
    const until = Date.parse(line.end_time);
    const roster: Roster | null = line.roster
      ? [line.roster.absent_ids, line.roster.teams.map((one) => [one.name, one.account_ids])]
      : null;
    const record = { until, timeZone: line.time_zone, layers: line.layers.map(toLayer), roster };
    return [tables.pastSettings.at(line.name, until).with(record)];
  },
});

export const shiftReminderField = accountField({
  name: 'shift_reminder_minutes',
  position: 170,
  schema: count.max(scheduleLimits.maxLeadMinutes),
  tables: [onCallTables.shiftReminder],
  toField: (rows) => rows.one(onCallTables.shiftReminder)?.leadMinutes,
  toRows: (leadMinutes, account) => [onCallTables.shiftReminder.at(account.id).with({ leadMinutes })],
});
