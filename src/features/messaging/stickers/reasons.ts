import { defineReasons } from '../../../chat/errors/chat-error.js';

export const stickerReasons = defineReasons({
  STICKERS_TOO_MANY: ['FAILED_PRECONDITION', 'You can have up to 500 stickers. Remove some first.'],
});
