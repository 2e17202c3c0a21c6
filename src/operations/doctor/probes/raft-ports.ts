import { ownAddress, raftListenAddress } from '../../../cluster/etcd-supervisor/listen-address.js';
import type { FolderRecord } from '../../../cluster/etcd-supervisor/node-folder.js';
import {
  PeerClient,
  openTransport,
  type PeerVersions,
} from '../../../cluster/etcd-supervisor/peer-client.js';
import { formatAddress, type Address } from '../../../cluster/etcd-supervisor/peers.js';
import type { AddressBook } from '../../../cluster/names/address-book.js';
import { peerTlsOf, type Config } from '../../../config/config.js';
import { Unavailable, attempt } from './attempt.js';

/** A node and its Raft address. */
export type Member = Address & { readonly id: string };

export type RaftResponse = {
  readonly versions: PeerVersions;
  readonly clusterId: string;
  /** Milliseconds by which its clock is ahead of this machine's, at least; negative if it is behind. */
  readonly clockOffset: number;
};

/** By node id. `forming`: the node waits for the others to found the cluster, or to repair it. Silent nodes are missing. */
export type RaftResponses = ReadonlyMap<string, RaftResponse | 'forming'>;

/** Asks the members as this node would, with its certificate and its last known addresses. The node need not run. */
export async function askRaftPorts(
  config: Config,
  members: readonly Member[],
  deadline: number,
  names?: AddressBook,
): Promise<RaftResponses | Unavailable> {
  const transport = await openTransport(peerTlsOf(config)).catch(() => undefined);
  if (!transport) return new Unavailable("this node's certificate cannot be used");
  const client = new PeerClient({ ...transport, lookup: names?.lookup });
  const responses = await Promise.all(
    members.map(async (member) => {
      const response = await ask(client, formatAddress(member), deadline);
      return response === undefined ? [] : [[member.id, response] as const];
    }),
  );
  return new Map(responses.flat());
}

/** Asks this node's member where it listens, as the node does. */
export async function isOwnEtcdUp(
  config: Config,
  { nodeId, peers }: FolderRecord,
  deadline: number,
): Promise<boolean | Unavailable> {
  const { cluster } = config;
  const peerTls = peerTlsOf(config);
  return attempt(2 * deadline, async () => {
    const all = { ...peers, ...cluster?.peers };
    const listen = await raftListenAddress({ nodeId, peers: all, listenHost: cluster?.raftHost, peerTls });
    const client = new PeerClient(await openTransport(peerTls));
    return client.answers(ownAddress(listen), { deadline, anyHost: true });
  });
}

async function ask(
  client: PeerClient,
  address: string,
  deadline: number,
): Promise<RaftResponse | 'forming' | undefined> {
  const begin = Date.now();
  const [versions, clock, forming, damaged] = await Promise.all([
    client.versions(address, { deadline }),
    client.clock(address, { deadline }),
    client.forming(address, { deadline }),
    client.damaged(address, { deadline }),
  ]);
  if (!versions || !clock) return (forming ?? damaged) && 'forming';
  // The time is rounded down to a second, and was read at some moment of the request.
  const clockOffset = Math.max(0, clock.time - Date.now()) + Math.min(0, clock.time + 1_000 - begin);
  return { versions, clusterId: clock.clusterId, clockOffset };
}
