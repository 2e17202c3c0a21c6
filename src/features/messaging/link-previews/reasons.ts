import { defineReasons } from '../../../chat/errors/chat-error.js';

export const linkPreviewReasons = defineReasons({
  LINK_PREVIEWS_OFF: [
    'FAILED_PRECONDITION',
    'Link previews are turned off in this workspace. Ask the server operator to turn them on.',
  ],
});
