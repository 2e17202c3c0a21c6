import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readFolders } from './stored-folders.js';

export function foldersInAccountFile({ store }: ChatContext): AccountFileHook {
  return {
    position: 140,
    async lines({ accountId }) {
      const { folders } = await readFolders(store, accountId);
      return folders.map(({ name, conversationIds }) => ({
        type: 'folder',
        name,
        conversation_ids: conversationIds,
      }));
    },
  };
}
