import { Code } from '@connectrpc/connect';
import type { ChatClient } from '../client/chat-client.js';
import { ClientError } from '../client/client-error.js';
import { parseSearch } from '../client/input/search-query.js';
import { findGroup } from '../client/lookup/find-group.js';
import type { SearchRequest } from '../client/rpc/search-client.js';
import type { RequestOptions } from '../client/transport/failover.js';
import { isEncrypted } from '../model/content/encryption.js';
import { findEncryptedDirect } from './encrypted-direct.js';
import { EncryptedNames, encryptedPrefix } from './encrypted-names.js';

/**
 * Replaces an `in:` filter that names an encrypted conversation with its ID, so that the search runs on the device and no
 * server sees its words. Throws ClientError.
 */
export async function placeSearch(
  client: ChatClient,
  request: SearchRequest,
  options: RequestOptions = {},
): Promise<SearchRequest> {
  const { query, conversationId } = request;
  const places = parseSearch(query).flatMap((one) => (one.type === 'in' && !one.isNegated ? one : []));
  for (const { value, start, end } of places) {
    const id = await idOf(client, value, options);
    if (!isEncrypted(id)) continue;
    if (places.length > 1 || (conversationId ?? id) !== id) {
      const message = `${value} is encrypted, so it can only be searched on its own.`;
      throw new ClientError(Code.FailedPrecondition, 'ENCRYPTION_EXCLUDES', message);
    }
    return { ...request, conversationId: id, query: query.slice(0, start) + query.slice(end) };
  }
  return request;
}

async function idOf(client: ChatClient, name: string, options: RequestOptions): Promise<string | undefined> {
  if (name.startsWith(encryptedPrefix))
    return findEncryptedDirect(client, name.slice(encryptedPrefix.length), options);
  if (!name.startsWith('#')) return undefined;
  try {
    return (await findGroup(client, name, options)).id;
  } catch (error) {
    // The server can also search channels that the user hasn't joined.
    if (error instanceof ClientError && error.final && !(await EncryptedNames.of(client)?.idOf(name)))
      return undefined;
    throw error;
  }
}
