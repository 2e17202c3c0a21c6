import type { IncomingMessage } from 'node:http';
import type { Chat } from '../../features/create-chat.js';
import type { RequestContext } from '../../rpc/request-context.js';

/**
 * Where a bot reaches the service, such as `https://chat.example`: the public URL, or else the address that it has called.
 * Only the sender of the headers gets the result, so they need no trusted proxy.
 */
export function originOf(
  { headers, socket }: IncomingMessage,
  { addresses }: Pick<RequestContext<Chat>, 'addresses'>,
): string {
  const first = (name: string): string =>
    String(headers[name] ?? '')
      .split(',')[0]
      ?.trim() ?? '';
  const scheme = first('x-forwarded-proto') || ('encrypted' in socket ? 'https' : first(':scheme'));
  const host = first('x-forwarded-host') || first(':authority') || first('host');
  const called = `${scheme === 'https' || scheme === 'wss' ? 'https' : 'http'}://${host}`;
  const address = addresses.url ?? (URL.canParse(called) ? called : addresses.webServers[0]);
  return new URL(address ?? 'http://localhost').origin;
}
