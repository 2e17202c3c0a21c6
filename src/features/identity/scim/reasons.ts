import { defineReasons } from '../../../chat/errors/chat-error.js';

export const scimReasons = defineReasons({
  SCIM_ALREADY_PROVISIONED: [
    'FAILED_PRECONDITION',
    'The identity provider has already provisioned this person or this account.',
  ],
});
