import { defineReasons } from '../../../chat/errors/chat-error.js';

export const incidentReasons = defineReasons({
  INCIDENT_NOT_FOUND: ['NOT_FOUND', "This conversation isn't an incident."],
  INCIDENT_INVALID: [
    'INVALID_ARGUMENT',
    'The request needs a valid ID, and a known severity, status, visibility or mark.',
  ],
  INCIDENT_CHANNEL_INVALID: [
    'INVALID_ARGUMENT',
    'An encrypted incident needs an encrypted channel that you have just created. Other incidents create their own.',
  ],
  INCIDENT_LEAD_INVALID: ['FAILED_PRECONDITION', "The lead must be a person in the incident's channel."],
  INCIDENT_INTERVAL_INVALID: [
    'INVALID_ARGUMENT',
    'The time between updates must be from 5 minutes to a day.',
  ],
  INCIDENT_ENTRIES_TOO_MANY: [
    'FAILED_PRECONDITION',
    'An incident can have up to 1,000 changes, updates and added messages. Remove a message from the timeline, or resolve the incident.',
  ],
  INCIDENT_ALERTS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'An incident can have up to 100 alerts. Detach one first.',
  ],
});
