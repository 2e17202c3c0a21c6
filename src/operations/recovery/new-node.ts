import { access, constants, realpath } from 'node:fs/promises';
import { dirname } from 'node:path';
import { raftListenAddress } from '../../cluster/etcd-supervisor/listen-address.js';
import { parseAddress, type Address, type Peers } from '../../cluster/etcd-supervisor/peers.js';
import { ConfigError, defaultPeerPort, type ClusterConfig, type Config } from '../../config/config.js';
import type { RecoveredNode } from '../../config/recovered-node.js';
import { StartError } from '../../process/start-error.js';
import type { ConfigDraft } from '../setup/config-draft.js';
import { nameNode, type NodeName } from '../setup/node-settings.js';

/** Of the peer port from the Raft port, among nodes that share a machine. */
const sharedOffset = 100;

export type NodeConfig = Config & { readonly cluster: ClusterConfig };

/** The first node of the new cluster. `listen`: where its Raft port binds. */
export type NewNode = NodeName & {
  readonly peerPort: number;
  readonly raftHost: string | undefined;
  readonly listen: Address;
};

export type NewNodeFlags = { readonly address?: string | undefined; readonly peerPort?: number | undefined };

/** `oldPeers`: the members of the lost cluster. Throws ConfigError or StartError. */
export async function planNode(config: NodeConfig, flags: NewNodeFlags, oldPeers: Peers): Promise<NewNode> {
  const { nodeId, peers, raftHost } = config.cluster;
  const node = nameNode({ nodeId, address: flags.address ?? peers[nodeId] ?? '' });
  // A Raft port that was tied to the old address moves along.
  const listenHost =
    raftHost && raftHost === parseAddress(oldPeers[nodeId] ?? '')?.host ? node.host : raftHost;
  const own = { nodeId, peers: { [nodeId]: node.address }, listenHost, peerTls: {} };
  const listen = await raftListenAddress(own).catch((cause: unknown) => {
    throw new StartError(
      `the name ${listenHost ?? node.host} does not resolve. Specify this machine's name with --address.`,
      { cause },
    );
  });
  const neighbours = Object.values(oldPeers)
    .map(parseAddress)
    .filter((address) => address?.host === node.host);
  const taken = [0, listen.port, config.port, config.webPort];
  if (flags.peerPort !== undefined && taken.includes(flags.peerPort))
    throw new ConfigError("--peer-port must be a fixed port that differs from the node's other ports");
  const chosen = flags.peerPort ?? config.peerPort ?? 0;
  if (!taken.includes(chosen)) return { ...node, listen, raftHost: listenHost, peerPort: chosen };
  const sharesMachine = new Set(Object.values(oldPeers).map((at) => parseAddress(at)?.host)).size === 1;
  let peerPort = sharesMachine ? Math.min(listen.port, 65_000) + sharedOffset : defaultPeerPort;
  while (taken.includes(peerPort) || neighbours.some((address) => address?.port === peerPort)) peerPort += 1;
  return { ...node, listen, raftHost: listenHost, peerPort };
}

export function settingsOf({ id, address, peerPort, raftHost }: NewNode, file: ConfigDraft): RecoveredNode {
  return {
    node: { id, address },
    peer_port: peerPort,
    ...(raftHost !== file.settings.raft_host && { raft_host: raftHost }),
  };
}

/** The changed file of a managed node; undefined if the file stays as it is. Throws StartError. */
export async function planConfig(
  file: ConfigDraft,
  { cluster, peerPort }: NodeConfig,
  node: NewNode,
): Promise<ConfigDraft | undefined> {
  if (file.settings.node === undefined) return undefined;
  if (
    cluster.peers[node.id] === node.address &&
    peerPort === node.peerPort &&
    cluster.raftHost === node.raftHost
  )
    return undefined;
  const path = await realpath(file.path);
  await Promise.all([path, dirname(path)].map(async (one) => access(one, constants.W_OK))).catch(
    (cause: unknown) => {
      throw new StartError(
        `${file.path} cannot be written. Add ${JSON.stringify(settingsOf(node, file)).slice(1, -1)} to the file manually, then run this command again.`,
        { cause },
      );
    },
  );
  return file.with(settingsOf(node, file));
}
