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
  FILE_SPACE_USED: [
    'RESOURCE_EXHAUSTED',
    'Your files take all the space that one person has: delete messages with large files first.',
  ],
  FILES_FULL: [
    'RESOURCE_EXHAUSTED',
    'The service has no space for further files. Messages still work; ask its operator for more space.',
  ],
  FILES_UNAVAILABLE: ['UNAVAILABLE', 'Too few servers can store or find the file now: try again.'],
  UPLOADS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'You are transferring too many files at the same time: wait for one of them.',
  ],
  UPLOAD_SLOW: [
    'RESOURCE_EXHAUSTED',
    'This upload is too slow to be completed within a day: continue it over a faster connection.',
  ],
  PREVIEW_NOT_FOUND: ['NOT_FOUND', 'There is no smaller picture of this file: download the file itself.'],
  FILE_LINK_ENDED: ['PERMISSION_DENIED', 'This link has ended: open the file again.'],
} as const;
