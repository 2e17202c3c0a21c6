import * as api from '../../api/holdfast/v1/incident_pb.js';
import type {
  Incident,
  IncidentEntry,
  IncidentMark,
  IncidentSeverity,
  IncidentStatus,
  IncidentVisibility,
} from '../../model/incidents/incident.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { Names } from '../../wire/names.js';
import { decodeMessage } from '../codec/decode.js';
import { pick, pickIfSet } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';

export const severities = new Names<IncidentSeverity, api.IncidentSeverity>({
  critical: api.IncidentSeverity.CRITICAL,
  major: api.IncidentSeverity.MAJOR,
  minor: api.IncidentSeverity.MINOR,
});
export const statuses = new Names<IncidentStatus, api.IncidentStatus>({
  investigating: api.IncidentStatus.INVESTIGATING,
  identified: api.IncidentStatus.IDENTIFIED,
  monitoring: api.IncidentStatus.MONITORING,
  resolved: api.IncidentStatus.RESOLVED,
});
export const visibilities = new Names<IncidentVisibility, api.IncidentVisibility>({
  public: api.IncidentVisibility.PUBLIC,
  private: api.IncidentVisibility.PRIVATE,
  encrypted: api.IncidentVisibility.ENCRYPTED,
});
export const marks = new Names<IncidentMark, api.IncidentMark>({
  timeline: api.IncidentMark.TIMELINE,
  followUp: api.IncidentMark.FOLLOW_UP,
});

export function decodeIncident(field: api.Incident | undefined): Incident {
  const incident = requiredField(field);
  const visibility = visibilities.nameOf(incident.visibility) ?? 'private';
  return {
    ...pick(incident, 'conversationId', 'title', 'handle', 'lead', 'declareTime', 'joined'),
    ...pick(incident, 'updateIntervalSeconds', 'announcementConversationId'),
    ...pickIfSet(incident, 'resolveTime', 'updateDueTime'),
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
