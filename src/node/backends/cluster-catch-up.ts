import type { Logger } from 'pino';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { removed } from '../../cluster/etcd-supervisor/member.js';
import { formatAddress } from '../../cluster/etcd-supervisor/peers.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { AuthorityCatchUp, type KnownNode } from '../enrolment/authority-catch-up.js';
import { hostOf } from '../../transport/network/bind-address.js';
import { clusterOf, readWitnessRecord } from '../repair/witness-record.js';
import type { StoredCluster } from '../survivor/stored-cluster.js';

type KnownCluster = Pick<StoredCluster, 'members' | 'records'>;

export type ClusterCatchUpDependencies = {
  readonly engine: Engine;
  /** As the member has last listed it, or as its files describe it. Has no members before the member starts. */
  readonly cluster: () => KnownCluster;
  readonly hasLeader: () => boolean;
  readonly logger: Logger;
  readonly jobObserver: JobObserver;
};

export function createCatchUp({ engine, cluster, ...common }: ClusterCatchUpDependencies): AuthorityCatchUp {
  const { path, record } = engine.folder;
  const { nodeId } = record;
  return new AuthorityCatchUp({
    ...common,
    nodeId,
    folder: new PkiFolder(path),
    knownNodes: async () => (await findKnownNodes(cluster(), path)).filter(({ name }) => name !== nodeId),
    ask: async (node, certificate, timeout, cancel) => {
      const { askByKey } = await import('../enrolment/join-client.js');
      const signal = timeoutSignal(timeout, cancel);
      return askByKey(node, { lookup: engine.names.lookup, signal }, async (client) =>
        client.reissue({ nodeId, certificate }, { signal }),
      );
    },
    removed: () => removed(path),
    halt: async (failure) => engine.halt(failure),
  });
}

/** The witness record is only a fallback, because it lacks a node that joined just before this one stopped. */
export async function findKnownNodes(current: KnownCluster, nodeFolder: string): Promise<KnownNode[]> {
  const contacts = current.members.length > 0 ? undefined : (await readWitnessRecord(nodeFolder)).contacts;
  const { members, records } = contacts ? clusterOf(contacts) : current;
  return members.flatMap(({ name, address }) => {
    const { peer, key } = records.get(name) ?? {};
    if (!peer || key === undefined) return [];
    return [{ name, key, address: formatAddress({ host: hostOf(address), port: peer.port }) }];
  });
}
