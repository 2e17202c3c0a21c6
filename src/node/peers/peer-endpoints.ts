import { formatAddress, parseAddress } from '../../cluster/etcd-supervisor/peers.js';
import type { NodeAddress } from './node-client.js';
import type { NodeRecord } from './node-directory.js';

export type PeerEndpoint = Pick<NodeAddress, 'address' | 'raftTls' | 'pskSecret' | 'key'>;

/**
 * Where a node may be reached, best first. The host in `peers` is known to lead to its machine. The address for
 * clients is a fallback: it can be `localhost`, or a name that all nodes share. Managed nodes have no fallback.
 */
export function peerEndpoints(
  raftHost: string,
  { server: forClients, zone, peer, psk, key }: NodeRecord,
  commitSecret: string | undefined,
): readonly PeerEndpoint[] {
  // The nodes answer DNS for the zone, so their links must not depend on it.
  const server = zone?.directServer ?? forClients;
  const port = peer?.port ?? parseAddress(server)?.port;
  if (port === undefined || (psk && commitSecret === undefined)) return [];
  const pskSecret = psk ? commitSecret : undefined;
  const address = formatAddress({ host: raftHost, port });
  const raftTls = peer?.raftTls ?? false;
  if (key !== undefined) return [{ address, raftTls, key }];
  return [
    { address, raftTls, pskSecret },
    ...(address === server && !raftTls ? [] : [{ address: server, raftTls: false, pskSecret }]),
  ];
}

/** False for the record that a node up to 0.3.0 has left. Its port may be plain text, which must not carry the nodes' secrets. */
export function hasPrivatePort(record: NodeRecord | undefined): record is NodeRecord {
  return record?.psk === true || record?.key !== undefined;
}
