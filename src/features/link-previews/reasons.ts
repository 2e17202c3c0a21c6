import { defineReasons } from '../../chat/errors/chat-error.js';

export const linkPreviewReasons = defineReasons({
  LINK_PREVIEWS_OFF: [
    'FAILED_PRECONDITION',
    'Previews of links are turned off on this service: ask its operator.',
  ],
});
