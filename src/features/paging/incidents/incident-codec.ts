import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { Timestamp } from '@bufbuild/protobuf/wkt';
import type * as api from '../../../api/holdfast/v1/incident_pb.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { AlertReference, Incident, IncidentEntry } from '../../../model/incidents/incident.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { encodeMessage } from '../../../rpc/codec/encode.js';
import { severities, statuses, visibilities } from '../../../wire/incident-names.js';
import type { Names } from '../../../wire/names.js';
import { incidentReasons } from './reasons.js';

/** Throws INCIDENT_INVALID. An unknown visibility must not become the default, which is public. */
export function decodeName<Name extends string, Value extends number>(
  names: Names<Name, Value>,
  value: Value,
): Name {
  const name = names.nameOf(value);
  if (name === undefined) throw new ChatError(incidentReasons.INCIDENT_INVALID);
  return name;
}

export function decodeAlert(alert: api.AlertReference | undefined): AlertReference {
  return { conversationId: alert?.conversationId ?? '', seq: decodeSeq(alert?.seq ?? 0n) };
}

export function encodeIncident(incident: Incident): MessageInitShape<typeof api.IncidentSchema> {
  const { latestUpdate, resolveTime, updateDueTime, firstPageTime, firstAnswerTime, ...rest } = incident;
  return {
    ...rest,
    visibility: visibilities.valueOf(incident.visibility),
    severity: severities.valueOf(incident.severity),
    status: statuses.valueOf(incident.status),
    declareTime: timestampFromMs(incident.declareTime),
    resolveTime: encodeTime(resolveTime),
    updateDueTime: encodeTime(updateDueTime),
    firstPageTime: encodeTime(firstPageTime),
    firstAnswerTime: encodeTime(firstAnswerTime),
    latestUpdate: latestUpdate && encodeMessage(latestUpdate),
  };
}

export function encodeEntry(entry: IncidentEntry): MessageInitShape<typeof api.IncidentEntrySchema> {
  const common = { time: timestampFromMs(entry.time), by: entry.by };
  if (entry.type === 'change') {
    const { declared, severity, status, lead } = entry;
    const value = {
      declared,
      ...(severity && { severity: severities.valueOf(severity) }),
      ...(status && { status: statuses.valueOf(status) }),
      ...(lead !== undefined && { lead }),
    };
    return { ...common, type: { case: 'change', value } };
  }
  const message = entry.message && encodeMessage(entry.message);
  if (entry.type === 'alert') {
    const times = {
      acknowledgeTime: encodeTime(entry.acknowledgeTime),
      resolveTime: encodeTime(entry.resolveTime),
    };
    return {
      ...common,
      type: {
        case: 'alert',
        value: { message, acknowledgedBy: entry.acknowledgedBy, deleted: entry.deleted === true, ...times },
      },
    };
  }
  if (entry.type === 'page') {
    const responders = entry.responders.map((one) => ({
      ...one,
      acknowledgeTime: encodeTime(one.acknowledgeTime),
    }));
    return { ...common, type: { case: 'page', value: { message, responders } } };
  }
  const { update, inTimeline, followUp } = entry;
  return { ...common, type: { case: 'message', value: { message, update, inTimeline, followUp } } };
}

function encodeTime(time: Time | undefined): Timestamp | undefined {
  return time === undefined ? undefined : timestampFromMs(time);
}
