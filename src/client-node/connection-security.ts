import { BlockList, isIP } from 'node:net';

/** How to connect to the servers of a cluster, which is the same for all of them. */
export type ConnectionSecurity = {
  readonly tls: boolean;
  /** Absolute path of the trusted authorities in PEM; undefined: those that this machine trusts. */
  readonly ca?: string | undefined;
};

export const plainText: ConnectionSecurity = { tls: false };

/** A server as typed by a person. */
export type NamedServer = {
  /** HOST:PORT. */
  readonly address: string;
  /** Undefined if no scheme was typed. */
  readonly tls: boolean | undefined;
};

/** The gRPC port of a server that is named by a URL without a port. */
const defaultPort = 8_888;

/** `HOST:PORT`, `https://HOST[:PORT]` or `http://HOST[:PORT]`; undefined for anything else. */
export function parseServer(text: string): NamedServer | undefined {
  const [, scheme, host, port] =
    /^(?:(https?):\/\/)?(\[[0-9a-f:.]+\]|[^\s:/]+)(?::(\d{1,5}))?\/?$/i.exec(text) ?? [];
  if (host === undefined || (scheme ?? port) === undefined || Number(port) > 65_535) return undefined;
  const address = `${host}:${port ?? defaultPort}`;
  return { address, tls: scheme === undefined ? undefined : scheme.toLowerCase() === 'https' };
}

const thisMachine = new BlockList();
thisMachine.addSubnet('127.0.0.0', 8);
thisMachine.addAddress('::1', 'ipv6');

/** Whether connections to HOST:PORT stay on this machine, judging by the name. */
export function isLocal(address: string): boolean {
  const host = address.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  if (isIP(host) !== 0) return thisMachine.check(host, isIP(host) === 6 ? 'ipv6' : 'ipv4');
  return /^(.+\.)?localhost$/i.test(host);
}

/**
 * Chooses between plain text and TLS. Without a scheme or an authority, it is the same as at the last login (`known`);
 * else plain text on this machine and TLS to any other, so that no token leaves this machine unencrypted. `ca`: path of
 * the named authority. Returns undefined for contradictions: some servers with TLS and others without, or an authority
 * for plain text.
 */
export function chooseSecurity(
  named: readonly NamedServer[],
  ca: string | undefined,
  known: (ConnectionSecurity & { readonly servers: readonly string[] }) | undefined,
): ConnectionSecurity | undefined {
  const said = new Set(named.map(({ tls }) => tls).filter((tls) => tls !== undefined));
  if (said.size > 1 || (said.has(false) && ca !== undefined)) return undefined;
  if (said.has(false)) return plainText;
  const isFar = ({ address }: NamedServer) => !isLocal(address) && !known?.servers.includes(address);
  const tls = said.has(true) || ca !== undefined || known?.tls === true || named.some(isFar);
  return tls ? { tls, ca: ca ?? known?.ca } : plainText;
}
