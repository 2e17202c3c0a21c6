import { defineReasons } from '../../../chat/errors/chat-error.js';

export const reportReasons = defineReasons({
  REPORT_PERIOD_INVALID: [
    'INVALID_ARGUMENT',
    "Choose up to 366 days between 2000 and 2099. The last day can't be before the first.",
  ],
  REPORT_HOURS_INVALID: [
    'INVALID_ARGUMENT',
    'Working hours need at least one day, and must end after they start on the same day.',
  ],
});
