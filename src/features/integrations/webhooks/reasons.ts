import { defineReasons } from '../../../chat/errors/chat-error.js';

export const integrationReasons = defineReasons({
  INTEGRATION_NOT_FOUND: [
    'NOT_FOUND',
    "This integration doesn't exist, or its URL was replaced. Check the channel's list of integrations.",
  ],
  ALERT_RULE_INVALID: [
    'INVALID_ARGUMENT',
    "This rule isn't valid. Use up to 50 rules, each with an action and up to 10 named labels. A rule can wait between 10 seconds and 1 day, and resolve after 1 minute to 30 days.",
  ],
  WORKING_HOURS_INVALID: [
    'INVALID_ARGUMENT',
    'Set the working hours that the rules refer to: up to 14 periods, and a time zone such as Europe/Berlin.',
  ],
  JSON_FIELDS_INVALID: [
    'INVALID_ARGUMENT',
    'Choose a field for the title. If you choose a field for the state, also enter up to 10 values that mean the alert is resolved.',
  ],
});
