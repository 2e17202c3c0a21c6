import { isDomainName, letsEncrypt } from '../../config/acme-config.js';
import type { Config } from '../../config/config.js';
import { hostOf } from '../../transport/network/bind-address.js';

const privateSuffix = /\.(arpa|corp|example|home|internal|invalid|lan|local|localdomain|localhost|svc|test)$/;

/** The host at which the other nodes reach this one. Undefined for a single server. */
export function nodeHost({ cluster }: Config): string | undefined {
  return cluster && hostOf(cluster.peers[cluster.nodeId] ?? '').toLowerCase();
}

/** The node's own name, if it should get a certificate of its own. */
export function certifiableNodeName(config: Config): string | undefined {
  const { acme, tls, webAddresses } = config;
  const host = nodeHost(config);
  if (host === undefined || tls || host === acme?.name || !isDomainName(host)) return undefined;
  if (webAddresses.length > 0 && !webAddresses.some((url) => new URL(url).hostname === host))
    return undefined;
  return acme?.directory === letsEncrypt && privateSuffix.test(host) ? undefined : host;
}
