import { defineReasons } from '../../../chat/errors/chat-error.js';

export const importReasons = defineReasons({
  IMPORT_INVALID: [
    'INVALID_ARGUMENT',
    'This request isn\'t valid for ImportService. Run "holdfast import" from the same version as the server.',
  ],
  IMPORT_TOO_LARGE: [
    'INVALID_ARGUMENT',
    'This batch of messages is too large to save at once. Import fewer at a time.',
  ],
});
