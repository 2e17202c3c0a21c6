import { Code } from '@connectrpc/connect';
import { useKeyFolder, type NodeEncryptionOptions } from '../../client-node/node-encryption.js';
import { accountPath } from '../../client-node/state-folder.js';
import type { ChatClient } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';

/** Lets a signed-in client use encrypted conversations, and treats their files as a server treats others. */
export function useEncryption(client: ChatClient, options: Omit<NodeEncryptionOptions, 'examine'>): void {
  useKeyFolder(client, {
    ...options,
    async examine({ name, bytes, keepDetails }) {
      const { examineFile } = await import('../../adapters/pictures/examine-file.js');
      const folder = accountPath(options.stateFolder, 'outbox', options.accountId);
      const examined = await examineFile(bytes, keepDetails, folder);
      if (examined) return examined;
      const message = `The metadata of ${name} can't be removed, because the image is damaged, too large or in an unsupported format.`;
      throw new ClientError(Code.InvalidArgument, 'PICTURE_UNREADABLE', message);
    },
  });
}
