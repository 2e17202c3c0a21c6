import { oldestServedSchema } from '../../chat/store-access/schema.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { hostOf } from '../../transport/network/bind-address.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { secretKey } from '../peers/node-secrets.js';
import { peerEndpoints } from '../peers/peer-endpoints.js';
import { clusterOf, readWitnessRecord } from '../repair/witness-record.js';
import { readOwnCluster } from '../survivor/own-copy.js';
import type { StoredCluster } from '../survivor/stored-cluster.js';

/** Milliseconds for a response on the Raft port. */
const deadline = 1_000;
/** The releases that know no served schema. */
const olderVersion = /^0\.[1-5]\./;

/** A member that ran a release before 0.6.0 when this node last heard of it. */
export type Suspect = { readonly raftAddress: string; readonly addresses: readonly NodeAddress[] };

/** Reads them from the node's folder, without etcd. Empty if the folder has no data, or is damaged. */
export async function readSuspects({ folder, knownPeers }: Engine, signal: AbortSignal): Promise<Suspect[]> {
  if (!folder.hasData) return [];
  const read = async (): Promise<StoredCluster & { readonly secret?: string }> => {
    const { contacts } = await readWitnessRecord(folder.path);
    if (contacts) return clusterOf(contacts);
    const { cluster, keys } = await readOwnCluster(folder.path, knownPeers, signal);
    // Version 0.1.0 stores only one of the two secrets.
    return { ...cluster, secret: Buffer.from(keys.withPrefix(secretKey)[0]?.value ?? []).toString() };
  };
  const stored = await read().catch(() => undefined);
  const sender = folder.record.nodeId;
  // Once this version has run here, the secrets may be newer than a dead member's record, whose port can be plain text.
  if (!stored || (stored.records.get(sender)?.schema ?? 1) > oldestServedSchema) return [];
  const { clusterId, members, records, secrets } = stored;
  const secret = secrets?.current.secret ?? stored.secret ?? '';
  return members.flatMap(({ name: nodeId, address }) => {
    const record = records.get(nodeId);
    if (nodeId === sender || !record || record.schema >= oldestServedSchema) return [];
    const common = { nodeId, clusterId, sender, secret, raftHost: hostOf(address) };
    const endpoints = peerEndpoints(common.raftHost, record, secrets?.current.commitSecret);
    return { raftAddress: address, addresses: endpoints.map((endpoint) => ({ ...endpoint, ...common })) };
  });
}

/** The ids of the nodes that say that they still run such a release. Never throws. */
export async function findOlderNodes(
  suspects: readonly Suspect[],
  raft: Engine['peers'],
  calls: Pick<NodeClient, 'probe'>,
): Promise<string[]> {
  const found = suspects.map(async ({ raftAddress, addresses }) => {
    if (!(await raft.answers(raftAddress, { deadline }))) return [];
    const response = await Promise.any(addresses.map(async (one) => calls.probe(one))).catch(() => undefined);
    return response?.node && olderVersion.test(response.node.version) ? [response.node.id] : [];
  });
  return (await Promise.all(found)).flat();
}
