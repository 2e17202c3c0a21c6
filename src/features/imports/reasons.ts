import { defineReasons } from '../../chat/errors/chat-error.js';

export const importReasons = defineReasons({
  IMPORT_INVALID: [
    'INVALID_ARGUMENT',
    'This request breaks a rule of ImportService: use "holdfast import" of the same version as the server.',
  ],
  IMPORT_TOO_LARGE: [
    'INVALID_ARGUMENT',
    'These messages do not fit into one commit: import fewer at a time.',
  ],
});
