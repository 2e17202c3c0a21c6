import { defineReasons } from '../../chat/errors/chat-error.js';

export const stickerReasons = defineReasons({
  STICKERS_TOO_MANY: ['FAILED_PRECONDITION', 'You can have at most 500 stickers: remove some of them first.'],
});
