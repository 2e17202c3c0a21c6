import type { Config } from '../../config/config.js';
import type { WebPort } from '../../rpc/node-view.js';
import type { Addresses } from '../../rpc/request-context.js';
import { hostOf } from '../../transport/network/bind-address.js';

/** The addresses of one node for clients. `web` is empty while browsers cannot trust it. */
export type NodeAddresses = { readonly server: string; readonly web: string };

type Settings = Pick<Config, 'url' | 'dns' | 'serverAddresses' | 'webAddresses'>;

/** The public URL, then the configured addresses or else those of `nodes`, which begin with this one. */
export function announcedAddresses(
  { url, dns, serverAddresses, webAddresses }: Settings,
  nodes: readonly NodeAddresses[],
): Addresses {
  const usable = nodes.filter(({ web }) => url === undefined || isAlternative(web, new URL(url)));
  const servers = serverAddresses.length > 0 ? serverAddresses : usable.map(({ server }) => server);
  const webServers =
    webAddresses.length > 0 ? webAddresses : usable.map(({ web }) => web).filter((web) => web !== '');
  if (url === undefined) return { servers, webServers };
  const [port] = /:\d+$/.exec(nodes[0]?.server ?? '') ?? [];
  const shared = port === undefined || serverAddresses.length > 0 ? [] : [new URL(url).hostname + port];
  return {
    url,
    servers: [...new Set([...shared, ...servers])],
    webServers: [...new Set([url, ...webServers.map((one) => new URL(one).origin)])],
    configuredWebServers: webAddresses,
    ...(dns && { nodeOrigins: url.replace(/\/\/[^:]+/, `//*.${dns.zone}`) }),
  };
}

/** `address`: of a node's Raft port. A web port on a loopback address is left out, because it isn't open at that host. */
export function webPortsOf(
  { webAddresses }: Settings,
  nodes: readonly { readonly address: string; readonly web: string }[],
): WebPort[] {
  // The operator has chosen the routes, and another one may be less private.
  if (webAddresses.length > 0) return [];
  return nodes
    .filter(({ web }) => URL.canParse(web) && !isLocal(new URL(web)))
    .map(({ address, web }) => ({ url: web, host: hostOf(address) }));
}

/** A page over HTTPS cannot use plain text, and `localhost` would be the visitor's own machine. */
function isAlternative(web: string, url: URL): boolean {
  if (!URL.canParse(web)) return false;
  const own = new URL(web);
  return own.protocol === url.protocol && (isLocal(url) || !isLocal(own));
}

function isLocal({ hostname }: URL): boolean {
  return /^((.+\.)?localhost|127\.[\d.]+|\[::1\])$/.test(hostname);
}
