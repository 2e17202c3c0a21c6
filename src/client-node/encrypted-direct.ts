import { Code } from '@connectrpc/connect';
import type { ChatClient } from '../client/chat-client.js';
import { ClientError } from '../client/client-error.js';
import { listOwnGroups } from '../client/lookup/find-group.js';
import { isSameName } from '../client/rules/conversation-names.js';
import type { RequestOptions } from '../client/transport/failover.js';
import { EncryptedNames, encryptedPrefix } from './encrypted-names.js';
import { encryptionOf } from './node-encryption.js';

/** The ID of the encrypted direct conversation with a person. `toSend`: creates it if there is none. Throws ClientError. */
export async function findEncryptedDirect(
  client: ChatClient,
  username: string,
  { toSend = false, ...options }: RequestOptions & { readonly toSend?: boolean } = {},
): Promise<string> {
  const names = EncryptedNames.of(client);
  const name = encryptedPrefix + username;
  const own = await listOwnGroups(client, options);
  // If two people start one at the same moment, both continue in the one with the lower ID.
  const [listed] = own.flatMap((one) => (isSameName(names?.peerIn(one), username) ? one.id : [])).sort();
  if (listed !== undefined && (!toSend || listed === (await names?.idOf(name)))) return listed;
  if (!toSend) {
    const message = `You have no encrypted conversation with ${username} yet.`;
    throw new ClientError(Code.NotFound, 'ENCRYPTED_DIRECT_NOT_FOUND', message);
  }
  // The list has only the server's word for who is in a conversation. This checks the signed roster.
  const { id } = await (await encryptionOf(client)).openDirect(username, options);
  await names?.remember(name, id);
  return id;
}
