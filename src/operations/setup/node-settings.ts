import { isIP, isIPv6 } from 'node:net';
import { resolve } from 'node:path';
import { isLoopback } from '../../cluster/etcd-supervisor/listen-address.js';
import { formatAddress, isNodeId, nodeIdProblem, parseAddress } from '../../cluster/etcd-supervisor/peers.js';
import { isDomainName } from '../../config/acme-config.js';
import { ConfigError } from '../../config/config-file.js';
import { webAddress } from '../../config/config-values.js';
import { defaultPeerPort } from '../../config/config.js';
import type { Settings } from '../../config/join-settings.js';
import { apexRisk, isApex } from '../../node/delegation/zone-advice.js';
import type { ConfigDraft } from './config-draft.js';

/** The options of `init` and `join`. */
export type NodeFlags = {
  /** HOST, or HOST:PORT of the Raft port. */
  readonly address: string;
  readonly dir?: string;
  readonly nodeId?: string;
  readonly site?: string;
  readonly host?: string;
  readonly raftHost?: string;
  readonly port?: number;
  readonly webPort?: number;
  readonly peerPort?: number;
  readonly url?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly proxy?: readonly string[];
  readonly acmeEmail?: string;
  readonly acmeDirectory?: string;
  readonly acmeCa?: string;
  readonly acmeHttpPort?: number;
  readonly awaitRestore?: boolean;
  readonly serveDns?: boolean;
  readonly publicAddress?: readonly string[];
};

export type NodeName = { readonly id: string; readonly address: string; readonly host: string };

const defaultRaftPort = 9_888;

/** `configured`: the key `node` of an earlier run. Throws ConfigError. */
export function nameNode({ address: given, nodeId }: NodeFlags, configured?: Partial<NodeName>): NodeName {
  const text = isIPv6(given) ? `[${given}]` : given.toLowerCase();
  const parsed = parseAddress(text) ?? parseAddress(`${text}:${defaultRaftPort}`);
  if (!parsed || parsed.host === '0.0.0.0' || parsed.host === '::')
    throw new ConfigError(
      `--address: "${given}" is not valid. Use the host name or IP address that other nodes use to reach this machine, such as alpha.example.`,
    );
  const host = parsed.host.replace(/\.$/, '');
  const address = formatAddress({ host, port: parsed.port });
  const label = isIP(host) === 0 ? host.replace(/\..*/, '') : `node-${host}`.replaceAll(/[-.:]+/g, '-');
  const derived = parsed.port === defaultRaftPort ? label : `${label}-${parsed.port}`;
  const id = nodeId ?? (configured?.address === address ? configured.id : undefined) ?? derived;
  if (!isNodeId(id)) throw new ConfigError(`--node-id: "${id}" ${nodeIdProblem}`);
  return { id, address, host };
}

/** The changes that the options ask for. Throws ConfigError. */
export function flagSettings(flags: NodeFlags, current: Settings): Settings {
  const { cert, key, proxy } = flags;
  if ((cert === undefined) !== (key === undefined))
    throw new ConfigError('--cert and --key must be used together');
  const url = webAddress.optional().safeParse(flags.url);
  if (!url.success)
    throw new ConfigError(
      `--url: "${flags.url ?? ''}" is not valid. Use a URL without a path, such as https://chat.example.org`,
    );
  const tls =
    cert === undefined || key === undefined ? undefined : { cert: resolve(cert), key: resolve(key) };
  const acme = Object.entries({
    email: flags.acmeEmail,
    directory: flags.acmeDirectory,
    ca: flags.acmeCa && resolve(flags.acmeCa),
    http_port: flags.acmeHttpPort,
  }).filter(([, value]) => value !== undefined);
  if (tls && acme.length > 0) throw new ConfigError('--cert cannot be combined with the ACME options');
  return {
    url: url.data && new URL(url.data).origin,
    site: flags.site,
    host: flags.host,
    raft_host: flags.raftHost,
    port: flags.port,
    web_port: flags.webPort,
    peer_port: flags.peerPort,
    await_restore: flags.awaitRestore,
    dns: dnsSetting(flags, url.data ?? current.url, current.dns),
    trusted_proxies: proxy,
    tls,
    ...((tls ?? proxy) && { acme: null }),
    ...(acme.length > 0 && {
      tls: null,
      acme: { ...(current.acme as Settings), ...Object.fromEntries(acme) },
    }),
  };
}

/** Undefined leaves the key as it is. Throws ConfigError. */
function dnsSetting({ serveDns, publicAddress }: NodeFlags, url: unknown, current: unknown): unknown {
  if (serveDns && !current && typeof url === 'string' && URL.canParse(url)) {
    const zone = new URL(url).hostname.replace(/\.$/, '');
    if (!isDomainName(zone))
      throw new ConfigError('--serve-dns needs a --url with a domain name, such as https://chat.example.org');
    if (isApex(zone) === 'yes')
      throw new ConfigError(
        `--serve-dns: ${apexRisk(zone)} If you use the domain for nothing else, put "dns": true in the configuration instead.`,
      );
  }
  if (!serveDns && !current) return undefined;
  if (publicAddress) return { ...(typeof current === 'object' && current), addresses: publicAddress };
  return current ? undefined : true;
}

/** Completes a node's settings from its URL. `raftHost`: the IP address that its Raft port binds. Throws ConfigError. */
export function withNodeDefaults(
  draft: ConfigDraft,
  raftHost: string,
  { needsUrl = true } = {},
): ConfigDraft {
  const { url: text, tls, acme, host: givenHost, trusted_proxies: trusted } = draft.settings;
  const url = typeof text === 'string' && URL.canParse(text) ? new URL(text) : undefined;
  // A cluster that was recovered from hand-written peers may have none.
  if (!url && needsUrl)
    throw new ConfigError(
      '--url is missing. Set it to the address that people will open, such as https://chat.example.org',
    );
  const isHttps = url?.protocol === 'https:';
  if (url && !isHttps && tls)
    throw new ConfigError('--url must start with https:// if the node has a certificate');
  const proxies = Array.isArray(trusted) ? trusted.map(String) : [];
  const needsAcme = isHttps && !tls && proxies.length === 0;
  if (needsAcme && !isDomainName(url.hostname))
    throw new ConfigError(
      `--url: public certificates are not available for ${url.hostname}. Use a domain name, or provide your own certificate with --cert and --key.`,
    );
  const everywhere = isIPv6(raftHost) ? '::' : '0.0.0.0';
  const localProxy = proxies.every(isLoopback) ? proxies[0] : undefined;
  const defaultHost = isLoopback(raftHost) ? raftHost : (localProxy ?? everywhere);
  const host = typeof givenHost === 'string' ? givenHost : defaultHost;
  const isPlain = !needsAcme && !tls && !acme;
  return draft.withDefaults({
    peer_port: defaultPeerPort,
    host,
    ...(url && proxies.length === 0 && { web_port: Number(url.port) || (isHttps ? 443 : 80) }),
    ...(needsAcme && { acme: {} }),
    ...(isPlain && host !== 'localhost' && !isLoopback(host) && { insecure: true }),
  });
}
