import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { EtcdClient } from '../etcd-client/etcd-client.js';
import { RepairStore } from '../repair/repair-store.js';
import type { AddressMove } from './address-move.js';
import type { EngineLogger } from './engine-logger.js';
import type { SharedStatus } from './member-status.js';
import type { ClusterMember, Membership } from './membership.js';
import type { FolderRecord, NodeFolder } from './node-folder.js';
import { describeDifference, type Peers } from './peers.js';
import type { TlsMove } from './tls-move.js';

export type MembershipReconcilerOptions = {
  readonly client: EtcdClient;
  readonly sharedStatus: SharedStatus;
  readonly membership: Membership;
  readonly folder: NodeFolder;
  readonly logger: EngineLogger;
  readonly jobObserver?: JobObserver | undefined;
  readonly configured: Peers;
  readonly addressMove: AddressMove;
  readonly move?: TlsMove | undefined;
  /** Milliseconds between checks. Default: 2,000. */
  readonly poll?: number;
};

/**
 * Keeps the folder's record of the members up to date while the member runs. The leader's node also promotes
 * learners to voters.
 */
export class MembershipReconciler {
  private readonly job: Job;

  constructor(private readonly options: MembershipReconcilerOptions) {
    const look = options.sharedStatus.cache(async () => this.look());
    this.job = new Job({
      name: 'etcd_membership',
      observer: options.jobObserver,
      rest: options.jobObserver?.rest,
      firstDelay: 0,
      interval: options.poll ?? 2_000,
      run: async () => {
        if (!(await look.get())) look.forget();
      },
      onError: (err) => options.logger.debug({ err }, 'could not check the cluster members'),
    });
  }

  start(): void {
    this.job.start();
  }

  /** Idempotent. */
  async close(): Promise<void> {
    await this.job.close();
  }

  /** Returns whether nothing is left to do until the member applies a change. */
  private async look(): Promise<boolean> {
    const { client, sharedStatus, move, membership, folder, configured, addressMove, logger } = this.options;
    const { memberId, clusterId, leads, version } = await sharedStatus.read();
    let members = await membership.list();
    if (addressMove.stopIfSuperseded(members)) return false;
    const isElsewhere = ({ id, address }: ClusterMember): boolean =>
      id === folder.record.memberId && address !== configured[folder.record.nodeId];
    if (members.some(isElsewhere)) {
      await addressMove.announce();
      members = await membership.list();
      if (members.some(isElsewhere)) return false;
    }
    // From now on, the record says that this member has started (`refuseEarlierCluster`).
    if (!members.some(({ id, started }) => id === memberId && started)) return false;
    const named = members.filter(({ name }) => name !== '');
    const peers = Object.fromEntries(named.map(({ name, address }) => [name, address]));
    // This node has just been removed, and its process is about to end.
    if (!Object.hasOwn(peers, folder.record.nodeId)) return false;
    if (describeDifference(folder.record.peers, peers) !== undefined) {
      // A node that is being repaired stays in the record, which the configuration has to match after a power cut.
      const repair = await new RepairStore(client).current();
      if (repair) peers[repair.nodeId] ??= repair.address;
      // The repair may have ended since the members were listed.
      else if (JSON.stringify(await membership.list()) !== JSON.stringify(members)) return false;
    }
    const vacated = vacatedAddresses(folder.record, named);
    const change = await folder.update({ peers, memberId, clusterId, etcd: version, vacated });
    if (
      change !== undefined &&
      (folder.record.origin || describeDifference(configured, peers) === undefined)
    ) {
      logger.info({ peers }, `the cluster's members have changed (${change})`);
    } else if (change !== undefined) {
      logger.warn(
        { peers },
        `the cluster's members have changed (${change}). Update "peers" on every node to match.`,
      );
    }
    await move?.step();
    if (!members.some(({ learner }) => learner)) return !move || folder.record.tls === true;
    for (const { name } of leads ? await membership.promoteReady() : []) {
      logger.info({ node: name }, `${name} has caught up and is now a voting member`);
    }
    return false;
  }
}

/** Leaves out removed members, which etcd refuses by their ids. */
function vacatedAddresses(
  { peers, vacated = [] }: FolderRecord,
  members: readonly ClusterMember[],
): FolderRecord['vacated'] {
  const all = members.flatMap(({ id, name, address }) =>
    [
      ...vacated.filter(({ memberId }) => memberId === id),
      { memberId: id, address: peers[name] ?? address },
    ].filter((one) => one.address !== address),
  );
  return all.length > 0 ? all : undefined;
}
