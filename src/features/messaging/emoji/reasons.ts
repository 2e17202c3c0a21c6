import { defineReasons } from '../../../chat/errors/chat-error.js';

export const emojiReasons = defineReasons({
  EMOJI_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "This emoji name isn't valid. It must be 1 to 64 characters long. Use only lowercase letters a to z, numbers, underscores, plus signs and hyphens.",
  ],
  EMOJI_NAME_TAKEN: ['ALREADY_EXISTS', 'An emoji with this name already exists. Choose another name.'],
  EMOJI_PICTURE_INVALID: [
    'INVALID_ARGUMENT',
    "This image can't be used as an emoji. Choose a PNG, GIF, JPEG or WebP file of up to 1 MB. The image can be up to 2048 by 2048 pixels.",
  ],
  EMOJI_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A workspace can have up to 10,000 custom emoji. Remove some first.',
  ],
});
