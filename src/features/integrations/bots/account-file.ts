import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { EphemeralReplies } from './interactions/ephemeral-replies.js';

export function repliesInAccountFile(ephemeral: EphemeralReplies): AccountFileHook {
  return {
    position: 120,
    async lines({ caller }) {
      const replies = caller ? await ephemeral.list(caller) : [];
      return replies.map(({ conversationId, bot, text, createTime }) => ({
        type: 'ephemeral',
        conversation_id: conversationId,
        bot,
        text,
        create_time: isoTime(createTime),
      }));
    },
  };
}
