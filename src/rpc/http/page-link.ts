import type { Addresses, RequestContext } from '../request-context.js';

/** Where links and webhooks lead: to the public URL, or else to each node. */
export function linkOrigins({ url, webServers }: Addresses): readonly string[] {
  return url === undefined ? webServers : [url];
}

/** A link that opens the page of a server with a code. Without a known address, it begins with the path. */
export function pageLink(
  { addresses }: Pick<RequestContext, 'addresses'>,
  page: 'signup' | 'reset',
  code: string,
): string {
  return `${(addresses.webServers[0] ?? '').replace(/\/$/, '')}/#/${page}/${code}`;
}
