import type * as api from '../../api/holdfast/v1/incident_pb.js';
import type { Incident, IncidentEntry } from '../../model/incidents/incident.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { severities, statuses, visibilities } from '../../wire/incident-names.js';
import { decodeMessage } from '../codec/decode.js';
import { pick, pickIfSet } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';

export function decodeIncident(field: api.Incident | undefined): Incident {
  const incident = requiredField(field);
  const visibility = visibilities.nameOf(incident.visibility) ?? 'private';
  return {
    ...pick(incident, 'conversationId', 'title', 'handle', 'lead', 'declareTime', 'joined', 'archived'),
    ...pick(incident, 'updateIntervalSeconds', 'announcementConversationId'),
    ...pickIfSet(incident, 'resolveTime', 'updateDueTime', 'firstPageTime', 'firstAnswerTime'),
    // A server could pass off an encrypted incident as public, to have its updates announced.
    visibility: isEncrypted(incident.conversationId) ? 'encrypted' : visibility,
    severity: severities.nameOf(incident.severity) ?? 'major',
    status: statuses.nameOf(incident.status) ?? 'investigating',
    ...(incident.latestUpdate && { latestUpdate: decodeMessage(incident.latestUpdate) }),
  };
}

/** Undefined for a type that only newer servers know. */
export function decodeEntry(entry: api.IncidentEntry): IncidentEntry | undefined {
  const common = pick(entry, 'time', 'by');
  const { case: type, value } = entry.type;
  switch (type) {
    case 'change': {
      const [severity, status] = [severities.nameOf(value.severity), statuses.nameOf(value.status)];
      const { declared, lead } = value;
      const changed = { ...(severity && { severity }), ...(status && { status }) };
      return { ...common, type, declared, ...changed, ...(lead !== undefined && { lead }) };
    }
    case 'alert':
      return {
        ...{ ...common, type, acknowledgedBy: value.acknowledgedBy },
        ...pickIfSet(value, 'acknowledgeTime', 'resolveTime'),
        ...(value.message && { message: decodeMessage(value.message) }),
        ...(value.deleted && { deleted: true }),
      };
    case 'page': {
      const responders = value.responders.map((one) => ({
        username: one.username,
        ...pickIfSet(one, 'acknowledgeTime'),
      }));
      return { ...common, type, message: decodeMessage(requiredField(value.message)), responders };
    }
    case 'message': {
      const message = decodeMessage(requiredField(value.message));
      return { ...common, type, message, ...pick(value, 'update', 'inTimeline', 'followUp') };
    }
    default:
      return undefined;
  }
}
