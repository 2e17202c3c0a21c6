import type { ChatClient } from '../client/chat-client.js';
import type { EncryptionHost } from '../client/encryption/device-store.js';

export type NodeEncryptionOptions = Pick<EncryptionHost, 'onError'> & {
  readonly stateFolder: string;
  readonly accountId: string;
  /** Default: every file is sent as it is, without a type or previews. */
  readonly examine?: EncryptionHost['examine'];
  /** See `EncryptionLoader`. Only for programs with a `ChatModel`. */
  readonly timeout?: number;
};

/** Lets a signed-in client use encrypted conversations, with its keys in the state folder. Loads nothing until one turns up. */
export function useKeyFolder(client: ChatClient, options: NodeEncryptionOptions): void {
  const { stateFolder, accountId, onError, timeout, examine = unexamined } = options;
  const load = async () => {
    const [{ Encryption }, { KeyFolder }] = await Promise.all([
      import('../client/encryption/encryption.js'),
      import('./key-folder.js'),
    ]);
    return new Encryption(client, accountId, {
      store: new KeyFolder(stateFolder, accountId),
      examine,
      onError,
    });
  };
  client.useEncryption({ load, timeout });
}

const unexamined: EncryptionHost['examine'] = async ({ bytes }) =>
  Promise.resolve({ bytes, type: 'application/octet-stream', width: 0, height: 0 });
