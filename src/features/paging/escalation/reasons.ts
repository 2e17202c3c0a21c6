import { defineReasons } from '../../../chat/errors/chat-error.js';

export const escalationReasons = defineReasons({
  ESCALATION_POLICY_INVALID: [
    'INVALID_ARGUMENT',
    "This escalation policy isn't valid. Choose a repeat interval between 30 seconds and 1 hour. Use up to 10 steps, in order of increasing delay. No delay can be longer than a day. Each step must notify someone, send email or call a webhook. A step can list up to 100 people and teams.",
  ],
  ESCALATION_PAGE_AGAIN_INVALID: [
    'INVALID_ARGUMENT',
    'Choose a time between 1 minute and 1 day for paging again.',
  ],
  ESCALATION_REPEATS_INVALID: [
    'INVALID_ARGUMENT',
    'A policy with steps can repeat them up to 10 times. Choose a wait between 30 seconds and 1 day.',
  ],
  ESCALATION_NEXT_NEEDS_SCHEDULE: [
    'INVALID_ARGUMENT',
    'Only an on-call schedule has a next person. Choose a schedule instead of this team.',
  ],
  ESCALATION_POLICY_SHARED: [
    'FAILED_PRECONDITION',
    "This channel uses a shared policy. Edit the shared policy, or give the channel its own. If you don't see these options, reload or update the app.",
  ],
  SHARED_POLICY_NOT_FOUND: ['NOT_FOUND', "This shared policy doesn't exist. Check the name."],
  SHARED_POLICY_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "A shared policy's name follows the rules for a team's name. Use one word without spaces, such as payments-primary.",
  ],
  SHARED_POLICY_NAME_TAKEN: [
    'ALREADY_EXISTS',
    'A shared policy with this name already exists. Choose another name.',
  ],
  SHARED_POLICY_INVALID: [
    'INVALID_ARGUMENT',
    "A shared policy needs at least one step, and can have up to 20 owners. Its steps can't call webhooks.",
  ],
  SHARED_POLICY_PERSON_INVALID: [
    'INVALID_ARGUMENT',
    "Guests, bots and disabled or suspended accounts can't be added to a shared policy.",
  ],
  SHARED_POLICY_CHANGED: [
    'FAILED_PRECONDITION',
    'Someone else has edited this shared policy. Reload it and make your change again.',
  ],
  SHARED_POLICY_OWNERS_ONLY: [
    'PERMISSION_DENIED',
    "Only the shared policy's owners and admins can edit or delete it.",
  ],
  SHARED_POLICY_IN_USE: [
    'FAILED_PRECONDITION',
    'A channel still uses this shared policy, possibly a private or archived one. Its owners must choose another policy first.',
  ],
  SHARED_POLICIES_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A workspace can have up to 200 shared policies. Delete one first.',
  ],
  ESCALATION_TEAMS_DENIED: [
    'PERMISSION_DENIED',
    "Guests can't change an escalation policy that includes teams. Ask an owner who isn't a guest.",
  ],
});
