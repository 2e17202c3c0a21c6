import { defineReasons } from '../../chat/errors/chat-error.js';

export const fileReasons = defineReasons({
  FILE_KIND_INVALID: [
    'INVALID_ARGUMENT',
    'This file is not a valid sticker or voice message: send it as an ordinary file.',
  ],
  FILE_TOO_LARGE: ['INVALID_ARGUMENT', 'The file is larger than this service accepts: send it in parts.'],
  CLIENT_FILE_ID_MISSING: [
    'INVALID_ARGUMENT',
    'Give a client_file_id. Use a new one for each file, and the same one to continue an upload.',
  ],
  CLIENT_FILE_ID_INVALID: [
    'INVALID_ARGUMENT',
    'A client_file_id consists of 1 to 64 visible ASCII characters.',
  ],
  CLIENT_FILE_ID_REUSED: [
    'ALREADY_EXISTS',
    'This client_file_id was already used for a file of another size: use a new one.',
  ],
  FILE_OFFSET_WRONG: [
    'FAILED_PRECONDITION',
    'The servers have less of this file than the offset says: continue from its stored_bytes.',
  ],
  FILE_LENGTH_WRONG: [
    'INVALID_ARGUMENT',
    'There are more bytes than the size of the file: create it again with the right size.',
  ],
  PICTURE_UNREADABLE: [
    'INVALID_ARGUMENT',
    'Private details cannot be removed from this picture, because of its format, its size or damage: send it as it is, with keep_details.',
  ],
  FILE_SPACE_USED: [
    'RESOURCE_EXHAUSTED',
    'Your files take all the space that one person has: delete messages with large files first.',
  ],
  FILES_FULL: [
    'RESOURCE_EXHAUSTED',
    'The service has no space for further files. Messages still work; ask its operator for more space.',
  ],
  UPLOADS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'You are transferring too many files at the same time: wait for one of them.',
  ],
  UPLOAD_SLOW: [
    'RESOURCE_EXHAUSTED',
    'This upload is too slow to be completed within a day: continue it over a faster connection.',
  ],
  FILE_LINK_ENDED: ['PERMISSION_DENIED', 'This link has ended: open the file again.'],
});
