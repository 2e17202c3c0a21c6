import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { isTeamName } from '../../../chat/people/team-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { WallClock } from '../../../chat/people/wall-clock.js';
import type { StoredLayer } from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { accountField } from '../../../export-format/export-part.js';
import { count, id, seq, time } from '../../../export-format/line-fields.js';
import { sectionOfTable } from '../../../export-format/table-lines.js';
import { scheduleLimits } from '../../../model/content/on-call.js';
import { problemOfLayer } from './schedule-settings.js';
import { onCallTables } from './tables.js';

const name = z.string().refine((text) => isTeamName(text) && foldUsername(text) === text);
const instant = time.refine((text) => Date.parse(text) >= 0);
const layer = z.strictObject({
  account_ids: z.array(id.or(z.literal(''))),
  start: z.string(),
  turn_hours: count,
  restrictions: z.array(z.tuple([count, count])),
});

function toLayer(line: z.infer<typeof layer>): StoredLayer {
  return [line.account_ids, line.start, line.turn_hours, line.restrictions];
}

export const scheduleLines = sectionOfTable({
  table: tables.schedule,
  position: 70,
  version: 7,
  title: 'the on-call schedules',
  noun: 'a schedule',
  schema: z.strictObject({
    type: z.literal('on_call_schedule'),
    name,
    time_zone: z.string().refine((zone) => WallClock.zoneNamed(zone) !== undefined),
    layers: z
      .array(layer.refine((one) => !problemOfLayer(toLayer(one))))
      .min(1)
      .max(scheduleLimits.maxLayers),
    owner_ids: z.array(id).max(scheduleLimits.maxOwners),
    version: seq,
    last_override: count,
  }),
  toLine: ({ record }) => ({
    name: record.name,
    time_zone: record.timeZone,
    layers: record.layers.map(([ids, start, hours, windows]) => ({
      account_ids: [...ids],
      start,
      turn_hours: hours,
      restrictions: windows.map(([opens, closes]): [number, number] => [opens, closes]),
    })),
    owner_ids: [...record.ownerIds],
    version: record.version,
    last_override: record.lastOverride,
  }),
  toRows: (line) => [
    tables.schedule.at(line.name).with({
      name: line.name,
      timeZone: line.time_zone,
      layers: line.layers.map(toLayer),
      ownerIds: line.owner_ids,
      version: line.version,
      lastOverride: line.last_override,
    }),
  ],
});

export const overrideLines = sectionOfTable({
  table: tables.override,
  position: 71,
  version: 7,
  title: 'the overrides',
  noun: 'an override',
  schema: z.strictObject({
    type: z.literal('on_call_override'),
    name,
    number: seq,
    account_id: id,
    start_time: instant,
    end_time: instant,
  }),
  toLine: ({ parts, record }) => ({
    name: parts[0],
    number: record.number,
    account_id: record.accountId,
    start_time: isoTime(record.start),
    end_time: isoTime(record.end),
  }),
  toRows({ name, number, account_id: accountId, start_time, end_time }) {
    const [start, end] = [Date.parse(start_time), Date.parse(end_time)];
    return [tables.override.at(name, end, number).with({ number, accountId, start, end })];
  },
});

export const creatorLines = sectionOfTable({
  table: tables.scheduleCreator,
  position: 72,
  version: 7,
  title: 'the creators of schedules',
  noun: 'a creator',
  schema: z.strictObject({ type: z.literal('on_call_creator'), name, account_id: id.or(z.literal('')) }),
  toLine: ({ parts, record }) => ({ name: parts[0], account_id: record.accountId }),
  toRows: (line) => [tables.scheduleCreator.at(line.name).with({ accountId: line.account_id })],
});

export const shiftReminderField = accountField({
  name: 'shift_reminder_minutes',
  position: 170,
  version: 7,
  schema: count.max(scheduleLimits.maxLeadMinutes),
  tables: [onCallTables.shiftReminder],
  toField: (rows) => rows.one(onCallTables.shiftReminder)?.leadMinutes,
  toRows: (leadMinutes, account) => [onCallTables.shiftReminder.at(account.id).with({ leadMinutes })],
});
