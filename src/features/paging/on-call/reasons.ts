import { defineReasons } from '../../../chat/errors/chat-error.js';

export const onCallReasons = defineReasons({
  SCHEDULE_NOT_FOUND: ['NOT_FOUND', "This on-call schedule doesn't exist. Check the name."],
  SCHEDULES_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A workspace can have up to 100 schedules, and you can use up to 50 different names for yours. Delete a schedule and reuse its name, or ask an admin.',
  ],
  SCHEDULE_NAME_RESERVED: [
    'PERMISSION_DENIED',
    'A deleted team or schedule had this name, and escalation steps may still use it. Choose another name, or ask an admin to create the schedule.',
  ],
  SCHEDULE_ZONE_UNKNOWN: ['INVALID_ARGUMENT', 'Unknown time zone. Use a name such as Europe/Berlin.'],
  SCHEDULE_LAYERS_INVALID: [
    'INVALID_ARGUMENT',
    'A schedule needs 1 to 10 layers, each with 1 to 100 people and turns of 1 hour to 12 weeks.',
  ],
  SCHEDULE_START_INVALID: [
    'INVALID_ARGUMENT',
    "A layer's start must be a valid date and time between 2000 and 2099, such as 2027-01-04T09:00.",
  ],
  SCHEDULE_END_INVALID: [
    'INVALID_ARGUMENT',
    'The times between which a layer applies must be valid dates and times between 2000 and 2099, and it must end after it starts.',
  ],
  SCHEDULE_TOO_LARGE: [
    'INVALID_ARGUMENT',
    'This schedule has too many people or shifts. Use smaller teams, fewer layers or longer turns.',
  ],
  SCHEDULE_EFFECTIVE_TIME_INVALID: ['INVALID_ARGUMENT', 'An edit must take effect within two years.'],
  SCHEDULE_CHANGE_PLANNED: [
    'FAILED_PRECONDITION',
    'This schedule already has a planned change. Replace or cancel that change first, or use an override.',
  ],
  SCHEDULE_RESTRICTIONS_INVALID: [
    'INVALID_ARGUMENT',
    'A layer can have up to 28 restrictions. Each must start and end at different times of the week.',
  ],
  SCHEDULE_OWNERS_TOO_MANY: ['INVALID_ARGUMENT', 'A schedule can have up to 20 owners.'],
  SCHEDULE_PERSON_INVALID: [
    'INVALID_ARGUMENT',
    "Guests, bots and disabled or suspended accounts can't be added to a schedule.",
  ],
  SCHEDULE_CHANGED: [
    'FAILED_PRECONDITION',
    'This schedule has changed since you loaded it. Reload it and make your change again.',
  ],
  SCHEDULE_OWNERS_ONLY: ['PERMISSION_DENIED', "Only the schedule's owners and admins can edit or delete it."],
  SCHEDULE_PARTICIPANTS_ONLY: [
    'PERMISSION_DENIED',
    "Only the schedule's participants, its owners and admins can change its shifts.",
  ],
  SCHEDULE_PERIOD_INVALID: [
    'INVALID_ARGUMENT',
    'Choose a period of up to 100 days between 2000 and 2099 that ends after it starts.',
  ],
  OVERRIDE_PERIOD_INVALID: [
    'INVALID_ARGUMENT',
    'An override must end after it starts, in the future, and within two years.',
  ],
  OVERRIDE_REPLACES_INVALID: [
    'INVALID_ARGUMENT',
    'An override can replace only another person who is in the schedule.',
  ],
  OVERRIDE_NOT_FOUND: ['NOT_FOUND', "This override doesn't exist. Someone may have removed it."],
  OVERRIDES_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A schedule can have up to 200 current and future overrides. Remove one first.',
  ],
  SWAP_INVALID: [
    'FAILED_PRECONDITION',
    "Choose two shifts of different people that haven't ended. If you did, the schedule has changed, so reload it.",
  ],
  SWAP_OVERLAPS: ['INVALID_ARGUMENT', "Shifts that overlap can't be swapped. Use an override instead."],
  SHIFT_REMINDER_INVALID: ['INVALID_ARGUMENT', 'A reminder can be up to one week before the shift.'],
});
