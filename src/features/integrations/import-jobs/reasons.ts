import { defineReasons } from '../../../chat/errors/chat-error.js';

export const importJobReasons = defineReasons({
  IMPORT_JOB_NOT_FOUND: ['NOT_FOUND', 'This import was canceled, or replaced by another one.'],
  IMPORT_JOB_BUSY: [
    'FAILED_PRECONDITION',
    'An import is already running. Wait for it to finish, or cancel it first.',
  ],
  IMPORT_FILE_EMPTY: ['INVALID_ARGUMENT', 'This file is empty. Download the export again.'],
  IMPORT_FILE_TOO_LARGE: [
    'INVALID_ARGUMENT',
    'This export is larger than 50 GiB. Import it with the "holdfast import" command.',
  ],
  IMPORT_NO_SPACE: [
    'FAILED_PRECONDITION',
    'The server doesn\'t have enough disk space for this export. Free up space, or import it with the "holdfast import" command.',
  ],
  IMPORT_UPLOAD_LOST: ['FAILED_PRECONDITION', 'The server no longer has the export. Upload it again.'],
  IMPORT_SOURCE_INVALID: [
    'INVALID_ARGUMENT',
    "This name isn't valid. Use up to 32 letters a to z, numbers, periods, underscores and hyphens.",
  ],
});
