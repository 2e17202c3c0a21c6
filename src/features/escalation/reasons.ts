import { defineReasons } from '../../chat/errors/chat-error.js';

export const escalationReasons = defineReasons({
  ESCALATION_POLICY_INVALID: [
    'INVALID_ARGUMENT',
    "This escalation policy isn't valid. It must repeat every 30 to 3,600 seconds and have up to 10 steps, in time order and within one day. Each step needs 1 to 100 people or teams, email, or a webhook.",
  ],
  ESCALATION_TEAMS_DENIED: [
    'PERMISSION_DENIED',
    "Guests can't change an escalation policy that includes teams. Ask an owner who isn't a guest.",
  ],
});
