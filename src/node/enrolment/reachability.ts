import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { BlockList, connect, isIPv6, type LookupFunction, type Socket } from 'node:net';
import { parseAddress } from '../../cluster/etcd-supervisor/peers.js';

/** Milliseconds for resolving a name, connecting and a first response. */
export const connectTimeout = 8_000;

const reasons: Readonly<Record<string, string>> = {
  ENOTFOUND: 'the name does not resolve',
  EAI_AGAIN: 'the name does not resolve',
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'connection closed',
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'no route to host',
  ETIMEDOUT: 'no response',
  ABORT_ERR: 'no response',
  CERT_HAS_EXPIRED: "its certificate has expired, according to this machine's clock",
  ERR_TLS_CERT_ALTNAME_INVALID: 'its certificate is for another name',
  ERR_SSL_WRONG_VERSION_NUMBER: 'a different program responded',
};

/** A few words on why a connection has failed. */
export function describeFailure(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return reasons[code ?? ''] ?? code ?? message;
}

/** Connects to HOST:PORT. `signal` limits only the attempt. Throws errors of the operating system. */
export async function dial(address: string, signal: AbortSignal, resolver?: LookupFunction): Promise<Socket> {
  const target = parseAddress(address);
  if (!target) throw new Error('the address is malformed');
  const socket = connect({ ...target, lookup: resolver }).on('error', () => undefined);
  try {
    await once(socket, 'connect', { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/** Empty if the name does not resolve. */
export async function resolveHost(host: string): Promise<string[]> {
  const found = await lookup(host, { all: true }).catch(() => []);
  return found.map(({ address }) => address);
}

/**
 * Whether etcd accepts a connection from `source` by a node whose host has these IP addresses. It compares the source
 * with the names in the certificate (client/pkg/transport/listener_tls.go), which always include the loopback addresses.
 */
export function isAcceptedSource(source: string, addresses: readonly string[]): boolean {
  const family = (address: string) => (isIPv6(address) ? 'ipv6' : 'ipv4');
  const accepted = new BlockList();
  for (const address of [...addresses, '127.0.0.1', '::1']) accepted.addAddress(address, family(address));
  return accepted.check(source, family(source));
}
