import { defineReasons } from '../../../chat/errors/chat-error.js';

export const systemAlertReasons = defineReasons({
  SYSTEM_CHANNEL_NO_OWNER: [
    'FAILED_PRECONDITION',
    'The workspace has no owner or admin to receive system alerts. Make someone an owner first.',
  ],
});
