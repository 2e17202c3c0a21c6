import type { Logger } from 'pino';
import { readSchema } from '../../chat/store-access/schema.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import { formatAddress } from '../../cluster/etcd-supervisor/peers.js';
import { RepairStore } from '../../cluster/repair/repair-store.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store } from '../../storage/kv/store.js';
import type { ServiceClock } from '../clock/service-clock.js';
import type { Config } from '../../config/config.js';
import type { JoinContext } from '../enrolment/join-context.js';
import { JoinStore } from '../enrolment/join-store.js';
import { Joining } from '../enrolment/joining.js';
import type { Leadership } from '../leadership/leadership.js';
import { hostOf } from '../../transport/network/bind-address.js';
import type { NodeDirectory } from '../peers/node-directory.js';

/** Milliseconds. */
const probeDeadline = 3_000;

export type ClusterJoiningDependencies = {
  readonly config: Config;
  readonly engine: Engine;
  readonly directory: NodeDirectory;
  readonly leadership: Leadership;
  readonly clock: ServiceClock;
  readonly member: () => MemberStatus | undefined;
  readonly store: () => Store | undefined;
  readonly logger: Logger;
  readonly jobObserver: JobObserver;
};

/** Undefined unless the node is managed. */
export function createJoining(dependencies: ClusterJoiningDependencies): Joining | undefined {
  const { config, engine, directory, leadership, clock, member, logger, jobObserver } = dependencies;
  if (!config.cluster?.managed) return undefined;
  const { nodeId } = config.cluster;
  const context: JoinContext = {
    nodeId,
    logger,
    now: clock.now,
    store: new JoinStore(engine.client),
    membership: engine.membership,
    currentRepair: async () => new RepairStore(engine.client).current(),
    isUp: async ({ name, address }) =>
      name === nodeId ||
      (await engine.peers.answers(address, { deadline: probeDeadline })) ||
      (await leadership.probeFromOthers(name)).some(({ reachable }) => reachable),
    peerAddress: ({ name, address }) => {
      const peer = directory.get(name)?.peer;
      return peer && formatAddress({ host: hostOf(address), port: peer.port });
    },
    schema: async () => {
      const store = dependencies.store();
      if (!store) throw new StoreError('UNAVAILABLE', 'the node is still starting');
      return readSchema(store);
    },
    etcdVersion: () => member()?.version ?? '',
    settings: () => config.cluster?.joinSettings ?? '{}',
  };
  return new Joining(context, () => member()?.leads === true, jobObserver);
}
