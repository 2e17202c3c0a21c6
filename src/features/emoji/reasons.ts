import { defineReasons } from '../../chat/errors/chat-error.js';

export const emojiReasons = defineReasons({
  EMOJI_NAME_INVALID: [
    'INVALID_ARGUMENT',
    'Name the emoji with 1 to 64 of these characters: a-z, 0-9, _, + and -.',
  ],
  EMOJI_NAME_TAKEN: ['ALREADY_EXISTS', 'An emoji has this name already: choose another name.'],
  EMOJI_PICTURE_INVALID: [
    'INVALID_ARGUMENT',
    'Choose a PNG, GIF, JPEG or WebP picture of up to 1 MB and 2048 pixels a side.',
  ],
  EMOJI_TOO_MANY: [
    'FAILED_PRECONDITION',
    'The service can have at most 10000 emoji: remove some of them first.',
  ],
});
