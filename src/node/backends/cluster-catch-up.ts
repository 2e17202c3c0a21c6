import type { Logger } from 'pino';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { removed } from '../../cluster/etcd-supervisor/member.js';
import { formatAddress } from '../../cluster/etcd-supervisor/peers.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { AuthorityCatchUp } from '../enrolment/authority-catch-up.js';
import type { KnownNode } from '../enrolment/authority-catch-up.js';
import { hostOf } from '../../transport/network/bind-address.js';
import { readWitnessRecord } from '../repair/witness-record.js';

export type ClusterCatchUpDependencies = {
  readonly engine: Engine;
  readonly hasLeader: () => boolean;
  readonly logger: Logger;
  readonly jobObserver: JobObserver;
};

export function createCatchUp({ engine, ...common }: ClusterCatchUpDependencies): AuthorityCatchUp {
  const { path, record } = engine.folder;
  const { nodeId } = record;
  return new AuthorityCatchUp({
    ...{ ...common, nodeId, folder: new PkiFolder(path) },
    knownNodes: async () => (await readKnownNodes(path)).filter(({ name }) => name !== nodeId),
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

async function readKnownNodes(nodeFolder: string): Promise<KnownNode[]> {
  const { members = [], records = {} } = (await readWitnessRecord(nodeFolder)).contacts ?? {};
  return members.flatMap(({ name, address }) => {
    const { peer, key } = records[name] ?? {};
    if (!peer || key === undefined) return [];
    return [{ name, key, address: formatAddress({ host: hostOf(address), port: peer.port }) }];
  });
}
