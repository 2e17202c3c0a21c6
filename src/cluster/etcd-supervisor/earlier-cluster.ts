import { setTimeout as sleep } from 'node:timers/promises';
import { EngineError } from './engine-error.js';
import type { FolderRecord } from './node-folder.js';
import type { PeerClient } from './peer-client.js';

export type EarlierClusterOptions = {
  readonly record: FolderRecord;
  readonly client: PeerClient;
  readonly signal: AbortSignal;
  /** Milliseconds between rounds of questions. Default: 250. */
  readonly interval?: number;
  /** Milliseconds for which the answers must stay the same. Default: 3,000. */
  readonly patience?: number;
};

/**
 * Refuses a folder that belongs to an earlier cluster of the same nodes. Such a cluster has the same ids if
 * the nodes have the same addresses, so etcd would use the old folder's log in the new cluster. The folder is
 * from an earlier cluster if this member has started before, but a majority of the others says that it never
 * has.
 *
 * Throws EngineError EARLIER_CLUSTER.
 */
export async function refuseEarlierCluster(path: string, options: EarlierClusterOptions): Promise<void> {
  const { record, signal, interval = 250, patience = 3_000 } = options;
  const began = performance.now();
  // During an election, members may not know the latest state yet.
  while (await isUnknown(options)) {
    if (performance.now() - began > patience) {
      throw new EngineError(
        'EARLIER_CLUSTER',
        `${path} belongs to an earlier cluster of these nodes, and ${record.nodeId} has not joined the current cluster yet. ` +
          `Move the folder somewhere else, so that ${record.nodeId} can join with an empty one.`,
      );
    }
    await sleep(interval, undefined, { signal }).catch(() => undefined);
    if (signal.aborted) throw new EngineError('CLOSED', 'the node was stopped during startup');
  }
}

async function isUnknown({ record, client, signal }: EarlierClusterOptions): Promise<boolean> {
  const { peers, nodeId, memberId, clusterId } = record;
  // The id is recorded once the member has started.
  if (memberId === undefined) return false;
  const others = Object.entries(peers).filter(([id]) => id !== nodeId);
  const call = { deadline: 1_000, signal };
  const views = await Promise.all(others.map(([, address]) => client.cluster(address, call)));
  const started = views
    .filter((view) => view?.clusterId === clusterId)
    .flatMap((view) => view?.members.filter(({ id }) => id === memberId) ?? [])
    .map((member) => member.started);
  const majority = Math.floor(Object.keys(peers).length / 2) + 1;
  return started.length >= majority && !started.includes(true);
}
