/** Reasons for refusals that concern files. See `reasons` in chat-error.ts. */
export const fileReasons = {
  FILE_NOT_FOUND: [
    'NOT_FOUND',
    'There is no such file that you can see. It may have been deleted, or never sent within a day.',
  ],
  FILE_INCOMPLETE: [
    'FAILED_PRECONDITION',
    'This file is not complete yet: continue its upload from its stored_bytes.',
  ],
  FILES_TOO_MANY: ['INVALID_ARGUMENT', 'A message has at most 10 files: send the others with another one.'],
  FILES_UNAVAILABLE: ['UNAVAILABLE', 'Too few servers can store or find the file now: try again.'],
  PREVIEW_NOT_FOUND: ['NOT_FOUND', 'There is no smaller picture of this file: download the file itself.'],
} as const;
