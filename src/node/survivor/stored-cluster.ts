import { z } from 'zod';
import type { KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import { isPlain } from '../../cluster/etcd-supervisor/formation.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { addressOf } from '../../cluster/etcd-supervisor/peer-client.js';
import type { Peers } from '../../cluster/etcd-supervisor/peers.js';
import type { MemberFiles } from '../../storage/etcd-files/member-files.js';
import { decodeNodeRecords, nodePrefix, type NodeRecord } from '../peers/node-directory.js';
import { decodeSecrets, secretPrefix, type StoredSecrets } from '../peers/node-secrets.js';

/** What a member's files say about its cluster: enough to call the other nodes, and to check their calls. */
export type StoredCluster = {
  readonly clusterId: string;
  /** Sorted by name. */
  readonly members: readonly ClusterMember[];
  readonly records: ReadonlyMap<string, NodeRecord>;
  /** Undefined if the node has never served. */
  readonly secrets: StoredSecrets | undefined;
};

/** Of the keys that `storedCluster` reads. */
export const clusterPrefixes: readonly string[] = [nodePrefix, secretPrefix];

const memberSchema = z.object({
  name: z.string().optional(),
  peerURLs: z.array(z.string()),
  isLearner: z.boolean().default(false),
});

/** `peers`: from the folder's record, for members whose names the database lacks. */
export function storedCluster(
  files: Pick<MemberFiles, 'members'> & { readonly log: { readonly clusterId: string } },
  withPrefix: (prefix: string) => readonly KeyValue[],
  peers: Peers,
): StoredCluster {
  const members = [...files.members].map(([id, json]): ClusterMember => {
    const { name, peerURLs, isLearner } = memberSchema.parse(JSON.parse(json));
    const address = addressOf(peerURLs);
    return {
      id,
      name: name ?? Object.keys(peers).find((nodeId) => peers[nodeId] === address) ?? '',
      address,
      learner: isLearner,
      started: name !== undefined,
      tls: !peerURLs.some(isPlain),
    };
  });
  return {
    clusterId: files.log.clusterId,
    members: members.sort((a, b) => (a.name < b.name ? -1 : 1)),
    records: decodeNodeRecords(withPrefix(nodePrefix)),
    secrets: decodeSecrets(withPrefix(secretPrefix)),
  };
}
