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
  ESCALATION_TEAMS_DENIED: [
    'PERMISSION_DENIED',
    "Guests can't change an escalation policy that includes teams. Ask an owner who isn't a guest.",
  ],
});
