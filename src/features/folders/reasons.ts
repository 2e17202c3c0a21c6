import { defineReasons } from '../../chat/errors/chat-error.js';

export const folderReasons = defineReasons({
  FOLDER_NAME_INVALID: [
    'INVALID_ARGUMENT',
    'The name of a folder has 1 to 64 characters in one line: choose another one.',
  ],
  FOLDER_NAME_TAKEN: ['ALREADY_EXISTS', 'You already have a folder with this name: choose another one.'],
  FOLDER_NOT_FOUND: ['NOT_FOUND', 'You have no such folder: choose one from your list.'],
  FOLDERS_FULL: [
    'FAILED_PRECONDITION',
    'You can have at most 50 folders with 1,000 conversations in all: remove some first.',
  ],
});
