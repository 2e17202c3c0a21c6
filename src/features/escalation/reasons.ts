import { defineReasons } from '../../chat/errors/chat-error.js';

export const escalationReasons = defineReasons({
  ESCALATION_POLICY_INVALID: [
    'INVALID_ARGUMENT',
    'Repeat every 30 to 3,600 seconds, and list up to 10 steps in order of time within a day, each with 1 to 100 names, email or a hook.',
  ],
  ESCALATION_TEAMS_DENIED: [
    'PERMISSION_DENIED',
    "Guests can't change an escalation policy that includes teams. Ask an owner who isn't a guest.",
  ],
});
