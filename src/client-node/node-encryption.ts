import type { ChatClient } from '../client/chat-client.js';
import type { EncryptionHost } from '../client/encryption/device-store.js';
import type { Encryption } from '../client/encryption/encryption.js';
import type { NewChannel } from '../client/encryption/members.js';
import type { Conversation } from '../client/types.js';
import { EncryptedNames } from './encrypted-names.js';
import { namesIn } from './private-file.js';
import { accountPath } from './state-folder.js';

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
    const [library, { KeyFolder }] = await Promise.all([
      import('../client/encryption/encryption.js'),
      import('./key-folder.js'),
    ]);
    return new library.Encryption(client, accountId, {
      store: new KeyFolder(stateFolder, accountId),
      examine,
      onError,
    });
  };
  client.useEncryption({ load, timeout });
  client.extend(({ encryption }) => (encryption.names = new EncryptedNames(stateFolder, accountId, onError)));
}

/** Like `Encryption.of`, for programs that must not load the library before this call. */
export async function encryptionOf(client: ChatClient): Promise<Encryption> {
  return (await import('../client/encryption/encryption.js')).Encryption.of(client);
}

/** Like `Encryption.createChannel`. From now on, the channel's names mean no other conversation on this device. */
export async function createEncryptedChannel(client: ChatClient, request: NewChannel): Promise<Conversation> {
  const { title, handle = '' } = request;
  const created = await (await encryptionOf(client)).createChannel(request);
  const names = EncryptedNames.of(client);
  // The server may have changed the names. Only the typed ones replace earlier meanings.
  await names?.adopt({ id: created.id, title, group: { handle } });
  await names?.note({ conversation: created });
  return created;
}

/** See `KeyFolder.clear`. Loads nothing if there are no keys. Throws StateError. */
export async function clearKeys(
  stateFolder: string,
  accountId: string,
  { keepTrust = false } = {},
): Promise<void> {
  if (!(await hasKeyFiles(stateFolder, accountId))) return;
  const { KeyFolder } = await import('./key-folder.js');
  await new KeyFolder(stateFolder, accountId).clear({ keepTrust });
}

/** Whether signing out would leave the user with only the recovery key. False if no server can tell. */
export async function isLastDevice(
  client: ChatClient,
  stateFolder: string,
  accountId: string,
): Promise<boolean> {
  if (!(await hasKeyFiles(stateFolder, accountId))) return false;
  const { EncryptionClient } = await import('../client/encryption/encryption-client.js');
  const overview = await EncryptionClient.of(client)
    .overview({ patience: 0 })
    .catch(() => undefined);
  const approved = overview?.devices.filter(({ isApproved }) => isApproved) ?? [];
  return approved.length > 0 && approved.every(({ isCurrent }) => isCurrent);
}

export async function hasKeyFiles(stateFolder: string, accountId: string): Promise<boolean> {
  return (await namesIn(accountPath(stateFolder, 'keys', accountId))).length > 0;
}

const unexamined: EncryptionHost['examine'] = async ({ bytes }) =>
  Promise.resolve({ bytes, type: 'application/octet-stream', width: 0, height: 0 });
