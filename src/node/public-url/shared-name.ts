import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { parseAddress } from '../../cluster/etcd-supervisor/peers.js';
import type { Config } from '../../config/config.js';
import { interfaceAddresses, isUnspecified } from '../../transport/grpc/peer-listener.js';
import { isLoopback } from '../../transport/network/bind-address.js';

/**
 * The records of the public name that lead straight to this node's web port, where clients have another one to try.
 * Empty behind a balancer or a proxy. `listening`: the port's IP address. Throws if a name cannot be resolved.
 */
export async function ownRecords(
  { url, webPort, cluster }: Pick<Config, 'url' | 'webPort' | 'cluster'>,
  listening: string,
  resolve: (name: string) => Promise<readonly string[]> = resolveAll,
): Promise<readonly string[]> {
  if (url === undefined || isLoopback(listening)) return [];
  const { hostname, port, protocol } = new URL(url);
  if (Number(port || (protocol === 'https:' ? 443 : 80)) !== webPort) return [];
  const records = await resolve(hostname);
  // Behind NAT, only the node's own name tells its public address.
  const name = parseAddress(cluster?.peers[cluster.nodeId] ?? '')?.host;
  const own = new Set([
    ...(isUnspecified(listening) ? interfaceAddresses() : [listening]),
    ...(name === undefined ? [] : await resolve(name)),
  ]);
  const others = records.filter((record) => !own.has(record));
  return records.filter((record) => own.has(record) && others.some((other) => isIP(other) === isIP(record)));
}

/** The addresses at which a closed web port stays open, for health checks and metrics. `records`: of `ownRecords`. */
export function unlistedAddresses(listening: string, records: readonly string[]): readonly string[] {
  if (!isUnspecified(listening)) return [];
  const local = interfaceAddresses();
  // Behind NAT, any address can be the one to which the record leads.
  const isDirect = records.length > 0 && records.every((record) => local.includes(record));
  const all = ['127.0.0.1', '::1', ...(isDirect ? local.filter((one) => !records.includes(one)) : [])];
  return all.filter((address) => listening === '::' || isIP(address) === 4);
}

async function resolveAll(name: string): Promise<readonly string[]> {
  return (await lookup(name, { all: true })).map(({ address }) => address);
}
