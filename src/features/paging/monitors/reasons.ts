import { defineReasons } from '../../../chat/errors/chat-error.js';

export const monitorReasons = defineReasons({
  HEARTBEAT_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "A monitor's name must start with a letter or number, and can have up to 60 letters, numbers, spaces, periods, hyphens and underscores.",
  ],
  HEARTBEAT_TIMES_INVALID: [
    'INVALID_ARGUMENT',
    'Choose a period between 10 seconds and 366 days, and a grace time between 10 seconds and 7 days.',
  ],
  HEARTBEAT_CRON_INVALID: [
    'INVALID_ARGUMENT',
    "This schedule isn't valid. Enter a cron line with five fields that runs at least once a year, such as 30 2 * * 1-5, and a time zone such as Europe/Berlin.",
  ],
  HEARTBEAT_NAME_TAKEN: [
    'ALREADY_EXISTS',
    'This channel already has a monitor with this name. Choose another one.',
  ],
  HEARTBEAT_NOT_FOUND: [
    'NOT_FOUND',
    "This heartbeat monitor doesn't exist. Check the channel's list of monitors.",
  ],
  HEARTBEAT_URL_CHANGED: [
    'FAILED_PRECONDITION',
    "Another request has just replaced this monitor's URL. To get a new URL, replace it again.",
  ],
  HEARTBEATS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A channel can have up to 100 heartbeat monitors, and a workspace up to 1,000. Delete one first.',
  ],
  ALERT_SOURCE_NOT_FOUND: [
    'NOT_FOUND',
    "This channel has no such bot or monitor. Check the channel's bots and monitors.",
  ],
  MAINTENANCE_DENIED: [
    'PERMISSION_DENIED',
    "Only the channel's owners, its moderators and the people in its escalation steps can start or end a maintenance window.",
  ],
  MAINTENANCE_TIMES_INVALID: [
    'INVALID_ARGUMENT',
    'A maintenance window must start within 90 days, end in the future, and last up to 7 days.',
  ],
  MAINTENANCE_REASON_INVALID: ['INVALID_ARGUMENT', 'The reason must be one line of up to 200 characters.'],
  MAINTENANCE_ID_INVALID: [
    'INVALID_ARGUMENT',
    'The ID of a maintenance window must be 1 to 32 letters, numbers, hyphens and underscores.',
  ],
  MAINTENANCE_WINDOWS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A channel can have up to 50 current and upcoming maintenance windows. End one first.',
  ],
});
