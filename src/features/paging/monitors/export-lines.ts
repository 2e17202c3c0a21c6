import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { section } from '../../../export-format/export-part.js';
import { groupId, id, time } from '../../../export-format/line-fields.js';
import type { RowReader } from '../../../export-format/row-reader.js';
import {
  alertSourceKinds,
  heartbeatLimits,
  heartbeatNamePattern,
  windowIdPattern,
  windowLimits,
} from '../../../model/content/monitors.js';
import type { NewEntry } from '../../../storage/kv/store.js';
import { alertTables } from '../alerts/tables.js';
import { cronPeriodOf } from './cron-schedule.js';
import { noOutage } from './heartbeat-rules.js';
import { monitorTables } from './tables.js';

const seconds = z.int().min(heartbeatLimits.minSeconds);

const schemas = [
  z.strictObject({
    type: z.literal('heartbeat_monitor'),
    monitor_id: id,
    group_id: groupId,
    bot_id: id,
    name: z.string().regex(heartbeatNamePattern),
    period_seconds: seconds.max(heartbeatLimits.maxPeriodSeconds),
    grace_seconds: seconds.max(heartbeatLimits.maxGraceSeconds),
    secret_hash: z.string().regex(/^[\w-]{43}$/),
    state: z.enum(['waiting', 'called', 'paused']),
    last_call_time: time.nullable(),
    expect_time: time,
    /** Since version 8. */
    cron: z.string().min(1).optional(),
    time_zone: z.string().min(1).optional(),
  }),
  z.strictObject({
    type: z.literal('maintenance_window'),
    group_id: groupId,
    window_id: z.string().regex(windowIdPattern),
    source_kind: z.enum(alertSourceKinds),
    source_id: id.or(z.literal('')),
    start_time: time,
    end_time: time,
    reason: z.string().max(2 * windowLimits.maxReason),
    creator_id: id,
  }),
] as const;

type MonitorLine = z.infer<(typeof schemas)[number]>;

export const monitorLines = section({
  position: 60,
  title: 'the monitors',
  schemas,
  read: readLines,
  toRows: (line) => [rowOf(line)],
  problem(line, previous) {
    if (previous && orderOf(line) <= orderOf(previous)) return 'is out of order';
    if (line.type === 'heartbeat_monitor') {
      const { cron, time_zone: zone } = line;
      const isValid =
        cron === undefined ? zone === undefined : cronPeriodOf(cron, zone ?? '') === line.period_seconds;
      return isValid ? undefined : 'has an invalid schedule';
    }
    const duration = Date.parse(line.end_time) - Date.parse(line.start_time);
    return duration > windowLimits.maxSeconds * 1_000 ? 'has a window that is too long' : undefined;
  },
});

function orderOf(line: MonitorLine): string {
  return line.type === 'heartbeat_monitor' ? `1 ${line.monitor_id}` : `2 ${line.group_id} ${line.window_id}`;
}

/** Outages are left out, like all open pages. A monitor that is still down pages again after the import. */
async function* readLines(reader: RowReader): AsyncGenerator<MonitorLine> {
  const exists = async (group: string): Promise<boolean> =>
    (await readRow(reader, tables.groupHead.at(group)))?.record.closed === false;
  for await (const { parts, record } of reader.rows(monitorTables.heartbeat.range())) {
    if (record.state === 'deleted' || !(await exists(record.groupId))) continue;
    yield {
      type: 'heartbeat_monitor',
      monitor_id: parts[0],
      group_id: record.groupId,
      bot_id: record.botId,
      name: record.name,
      period_seconds: record.periodSeconds,
      grace_seconds: record.graceSeconds,
      secret_hash: record.secretHash,
      state: record.state,
      last_call_time: record.lastCallTime === 0 ? null : isoTime(record.lastCallTime),
      expect_time: isoTime(record.expectTime),
      ...(record.cron !== '' && { cron: record.cron }),
      ...(record.timeZone !== '' && { time_zone: record.timeZone }),
    };
  }
  for await (const { parts, record } of reader.rows(alertTables.window.range())) {
    if (record.endTime === 0 || !(await exists(parts[0]))) continue;
    yield {
      type: 'maintenance_window',
      group_id: parts[0],
      window_id: parts[1],
      source_kind: record.sourceKind,
      source_id: record.sourceId,
      start_time: isoTime(record.startTime),
      end_time: isoTime(record.endTime),
      reason: record.reason,
      creator_id: record.creatorId,
    };
  }
}

function rowOf(line: MonitorLine): NewEntry {
  if (line.type === 'maintenance_window')
    return alertTables.window.at(line.group_id, line.window_id).with({
      sourceKind: line.source_kind,
      sourceId: line.source_id,
      reason: line.reason,
      creatorId: line.creator_id,
      startTime: Date.parse(line.start_time),
      endTime: Date.parse(line.end_time),
    });
  return monitorTables.heartbeat.at(line.monitor_id).with({
    ...noOutage,
    groupId: line.group_id,
    botId: line.bot_id,
    name: line.name,
    state: line.state,
    periodSeconds: line.period_seconds,
    graceSeconds: line.grace_seconds,
    secretHash: line.secret_hash,
    lastCallTime: line.last_call_time === null ? 0 : Date.parse(line.last_call_time),
    expectTime: Date.parse(line.expect_time),
    excuses: 0,
    outages: 0,
    cron: line.cron ?? '',
    timeZone: line.time_zone ?? '',
    startTime: 0,
  });
}
