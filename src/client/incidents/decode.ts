import * as api from '../../api/holdfast/v1/incident_pb.js';
import type { Incident, IncidentEntry } from '../../model/incidents/incident.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { decodePlain, ifSet } from '../../wire/decode-plain.js';
import { decodeOptionalMessage, decodeRequiredMessage } from '../codec/decode.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';

export function decodeIncident(field: api.Incident | undefined): Incident {
  const incident = decodePlain(api.IncidentSchema, requiredField(field), {
    visibility: 'private',
    severity: 'major',
    status: 'investigating',
    declareTime: 0,
    latestUpdate: decodeOptionalMessage,
  });
  // A server could pass off an encrypted incident as public, to have its updates announced.
  return isEncrypted(incident.conversationId) ? { ...incident, visibility: 'encrypted' } : incident;
}

/** Undefined for a type that only newer servers know. */
export function decodeEntry(entry: api.IncidentEntry): IncidentEntry | undefined {
  const common = pick(entry, 'time', 'by');
  const { case: type, value } = entry.type;
  switch (type) {
    case 'change':
      return { ...common, type, ...decodePlain(api.IncidentChangeSchema, value) };
    case 'alert':
      return {
        ...common,
        type,
        ...decodePlain(api.IncidentAlertSchema, value, {
          message: decodeOptionalMessage,
          deleted: ifSet,
        }),
      };
    case 'page':
      return {
        ...common,
        type,
        ...decodePlain(api.IncidentPageSchema, value, { message: decodeRequiredMessage }),
      };
    case 'message':
      return {
        ...common,
        type,
        ...decodePlain(api.IncidentMessageSchema, value, { message: decodeRequiredMessage }),
      };
    default:
      return undefined;
  }
}
