import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { section } from '../../../export-format/export-part.js';
import { ascends, conversationId, groupId, seq, time } from '../../../export-format/line-fields.js';
import type { RowReader } from '../../../export-format/row-reader.js';
import { incidentLimits, incidentSeverities, incidentStatuses } from '../../../model/incidents/incident.js';
import type { NewEntry } from '../../../storage/kv/store.js';
import { isInterval } from './incident-changes.js';
import { incidentTables } from './tables.js';

const { incident, change, mark, attached, active, past, link } = incidentTables;

const member = z.int().min(1);
const laterTime = time.refine((text) => Date.parse(text) >= 0);
const state = { severity: z.enum(incidentSeverities), status: z.enum(incidentStatuses), lead: member };
const declaration = z.strictObject({ time: laterTime, by: member, ...state });

const schema = z.strictObject({
  type: z.literal('incident'),
  group_id: groupId,
  update_time: laterTime,
  update_interval_seconds: z.int().refine(isInterval),
  updates_outdated: z.literal(true).optional(),
  announcement_id: groupId.optional(),
  first_page_time: laterTime.optional(),
  first_answer_time: laterTime.optional(),
  changes: z.tuple([declaration], declaration.partial({ severity: true, status: true, lead: true })),
  messages: z.array(
    z.strictObject({
      seq,
      time: laterTime,
      by: member,
      update: z.boolean(),
      timeline: z.boolean(),
      follow_up: z.boolean(),
    }),
  ),
  alerts: z
    .array(z.strictObject({ conversation_id: conversationId, seq, time: laterTime, by: member }))
    .max(incidentLimits.alerts),
});

type IncidentLine = z.infer<typeof schema>;

/** The severity, the status and the lead follow from the changes, so an import can't make them disagree. */
export const incidentLines = section({
  position: 100,
  title: 'the incidents',
  schemas: [schema],
  read: readLines,
  toRows,
  problem({ group_id: id, changes, messages, alerts }, previous) {
    if (previous && id <= previous.group_id) return 'is an incident out of order';
    const isOrdered =
      changes.every((one, i) => Date.parse(one.time) >= Date.parse(changes[i - 1]?.time ?? one.time)) &&
      ascends(messages.map((one) => one.seq)) &&
      new Set(alerts.map((one) => `${one.conversation_id} ${one.seq}`)).size === alerts.length;
    return isOrdered ? undefined : 'has entries that are repeated or out of order';
  },
});

async function all<T>(rows: AsyncIterable<T>): Promise<T[]> {
  const found: T[] = [];
  for await (const row of rows) found.push(row);
  return found;
}

async function* readLines(reader: RowReader): AsyncGenerator<IncidentLine> {
  const ids = new Set([
    ...(await all(reader.rows(active.range()))).map(({ parts }) => parts[0]),
    ...(await all(reader.rows(past.range()))).map(({ parts }) => parts[1]),
  ]);
  for (const id of [...ids].sort()) {
    const [own, head] = await read(reader, [incident.at(id), tables.groupHead.at(id)]);
    if (!own || head?.record.closed !== false) continue;
    const { updateSeq, updateTime, intervalSeconds, announcementId, pageTime, answerTime } = own.record;
    const changes = (await all(reader.rows(change.range(id)))).map(({ record }) => ({
      time: isoTime(record.time),
      by: record.by,
      ...(record.severity && { severity: record.severity }),
      ...(record.status && { status: record.status }),
      ...(record.lead > 0 && { lead: record.lead }),
    }));
    const marks = await all(reader.rows(mark.range(id)));
    yield {
      type: 'incident',
      group_id: id,
      update_time: isoTime(updateTime),
      update_interval_seconds: intervalSeconds,
      ...(updateSeq === 0 && marks.some(({ record }) => record.update) && { updates_outdated: true }),
      ...(announcementId !== '' && { announcement_id: announcementId }),
      ...(pageTime > 0 && { first_page_time: isoTime(pageTime) }),
      ...(answerTime > 0 && { first_answer_time: isoTime(answerTime) }),
      changes: changes as IncidentLine['changes'],
      messages: marks.map(({ parts, record }) => ({
        seq: parts[1],
        time: isoTime(record.time),
        by: record.by,
        update: record.update,
        timeline: record.timeline,
        follow_up: record.followUp,
      })),
      alerts: (await all(reader.rows(attached.range(id))))
        .sort((a, b) => a.record.number - b.record.number)
        .map(({ parts, record }) => ({
          conversation_id: parts[1],
          seq: parts[2],
          time: isoTime(record.time),
          by: record.by,
        })),
    };
  }
}

function toRows(line: IncidentLine): readonly NewEntry[] {
  const { group_id: id, changes, messages, alerts } = line;
  const declareTime = Date.parse(changes[0].time);
  const latest = changes.reduce<IncidentLine['changes'][0]>(
    (before, { severity = before.severity, status = before.status, lead = before.lead, ...rest }) => ({
      ...rest,
      severity,
      status,
      lead,
    }),
    changes[0],
  );
  const isResolved = latest.status === 'resolved';
  const resolution = isResolved ? changes.findLast(({ status }) => status) : undefined;
  return [
    incident.at(id).with({
      severity: latest.severity,
      status: latest.status,
      lead: latest.lead,
      declareTime,
      changeTime: Date.parse(latest.time),
      // No imported page rings.
      resolveTime: resolution ? Date.parse(resolution.time) : 0,
      resolveSeq: 0,
      updateSeq: line.updates_outdated ? 0 : (messages.findLast(({ update }) => update)?.seq ?? 0),
      updateTime: Date.parse(line.update_time),
      pageTime: line.first_page_time ? Date.parse(line.first_page_time) : 0,
      answerTime: line.first_answer_time ? Date.parse(line.first_answer_time) : 0,
      intervalSeconds: line.update_interval_seconds,
      announcementId: line.announcement_id ?? '',

      entryCount: changes.length + messages.length,
      lastNumber: changes.length + alerts.length,
      requests: [],
    }),
    ...changes.map(({ by, severity, status, lead = 0, ...one }, i) =>
      change
        .at(id, i + 1)
        .with({ time: Date.parse(one.time), by, severity: severity ?? '', status: status ?? '', lead }),
    ),
    ...messages.map(({ by, update, timeline, follow_up: followUp, ...one }) =>
      mark.at(id, one.seq).with({ time: Date.parse(one.time), by, update, timeline, followUp }),
    ),
    ...alerts.map((one, i) =>
      attached
        .at(id, one.conversation_id, one.seq)
        .with({ time: Date.parse(one.time), by: one.by, number: changes.length + i + 1 }),
    ),
    ...alerts.map((one) => link.at(one.conversation_id, one.seq, id).with({ time: declareTime })),
    isResolved
      ? past.at(declareTime, id).with({})
      : active.at(id).with({ time: declareTime, reminded: [], remindTime: 0 }),
  ];
}
