import { ChatError } from '../../chat/errors/chat-error.js';
import type { Addresses } from '../request-context.js';

/**
 * An origin, if it is one of the service's own. Providers send browsers there with secrets, so it must not be chosen by
 * others. Throws SIGN_IN_ADDRESS_UNKNOWN.
 */
export function requireOwnOrigin(addresses: Pick<Addresses, 'webServers'>, origin: string): string {
  const found = ownOrigin(addresses, origin);
  if (found === undefined) throw new ChatError('SIGN_IN_ADDRESS_UNKNOWN');
  return found;
}

export function ownOrigin({ webServers }: Pick<Addresses, 'webServers'>, origin: string): string | undefined {
  return webServers.map((url) => new URL(url).origin).find((one) => one === origin);
}
