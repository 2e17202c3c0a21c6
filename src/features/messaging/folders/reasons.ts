import { defineReasons } from '../../../chat/errors/chat-error.js';

export const folderReasons = defineReasons({
  FOLDER_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "This folder name isn't valid. Use 1 to 64 characters, without line breaks.",
  ],
  FOLDER_NAME_TAKEN: ['ALREADY_EXISTS', 'You already have a folder with this name. Choose another one.'],
  FOLDER_NOT_FOUND: ['NOT_FOUND', "This folder doesn't exist. Choose one from your list."],
  FOLDERS_FULL: [
    'FAILED_PRECONDITION',
    'You can have up to 50 folders, with up to 1,000 conversations in total. Remove a folder, or take some conversations out of your folders.',
  ],
});
