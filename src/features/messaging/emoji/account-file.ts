import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { emojiTables } from './tables.js';

export function emojiInAccountFile({ store }: ChatContext): AccountFileHook {
  return {
    position: 130,
    lines: async ({ accountId }) =>
      (await readRows(store, emojiTables.emoji.range()))
        .filter(({ record }) => record.creatorId === accountId)
        .map(({ record }) => ({ type: 'emoji', name: record.name })),
  };
}
