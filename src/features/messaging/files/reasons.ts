import { defineReasons } from '../../../chat/errors/chat-error.js';

export const fileReasons = defineReasons({
  FILE_KIND_INVALID: [
    'INVALID_ARGUMENT',
    "This file isn't a valid sticker or voice message. Send it as a regular file instead.",
  ],
  FILE_TOO_LARGE: [
    'INVALID_ARGUMENT',
    "This file exceeds the workspace's size limit. Split it into smaller files.",
  ],
  CLIENT_FILE_ID_MISSING: [
    'INVALID_ARGUMENT',
    'client_file_id is required. Use a new ID for each file, and the same ID to resume an upload.',
  ],
  CLIENT_FILE_ID_INVALID: ['INVALID_ARGUMENT', 'client_file_id must be 1 to 64 visible ASCII characters.'],
  CLIENT_FILE_ID_REUSED: [
    'ALREADY_EXISTS',
    'This client_file_id was already used for a file of a different size. Use a new ID.',
  ],
  FILE_OFFSET_WRONG: [
    'FAILED_PRECONDITION',
    'The offset is past the end of the data uploaded so far. Resume the upload from stored_bytes.',
  ],
  FILE_LENGTH_WRONG: [
    'INVALID_ARGUMENT',
    "The upload is larger than the file's declared size. Create the file again with the correct size.",
  ],
  PICTURE_UNREADABLE: [
    'INVALID_ARGUMENT',
    "This image is damaged, too large or in an unsupported format, so its private metadata can't be removed. You can send the original instead, but it may include location data.",
  ],
  FILE_SPACE_USED: [
    'RESOURCE_EXHAUSTED',
    "You've used all of your file storage. Delete messages with large files to free up space.",
  ],
  FILES_FULL: [
    'RESOURCE_EXHAUSTED',
    'The workspace is out of file storage, but you can still send messages. Ask the server operator to add space.',
  ],
  UPLOADS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    "You're transferring too many files at once. Wait for one to finish.",
  ],
  FILE_LINK_ENDED: ['PERMISSION_DENIED', 'This link has expired. Open the file again.'],
});
