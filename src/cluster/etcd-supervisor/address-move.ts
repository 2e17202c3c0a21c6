import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { EtcdClient } from '../etcd-client/etcd-client.js';
import type { AddressBook } from '../names/address-book.js';
import {
  askMembers,
  findSuccessor,
  isMoving,
  recoverAdvice,
  stillRuns,
  superseded,
  type AddressCheckOptions,
} from './address-check.js';
import type { EngineError } from './engine-error.js';
import { handOver } from './leadership.js';
import { leadsTo, type ListenAddress } from './listen-address.js';
import { memberStatus, type SharedStatus } from './member-status.js';
import { addressOf, type PeerClient, type PeerMember } from './peer-client.js';

export type AddressMoveOptions = AddressCheckOptions & {
  readonly client: PeerClient;
  readonly etcd: EtcdClient;
  readonly sharedStatus: SharedStatus;
  readonly names?: AddressBook;
  readonly listen: ListenAddress;
  readonly jobObserver?: JobObserver | undefined;
  /** Must end the member at once. `supersededAt`: see `FolderRecord`. */
  readonly onDuplicate: (failure: EngineError, supersededAt?: string) => void;
};

/** Milliseconds between checks, and until a move counts as stuck. */
const interval = 1_000;
const stuckAfter = 30_000;
/** Milliseconds for which the node's regular check of its member stands in for this job's own. */
const statusAge = 600;

/** Tells the cluster the new address of a running member, and notices if another copy of its folder has taken its place. */
export class AddressMove {
  private readonly job: Job;
  private warnAt = Infinity;

  constructor(private readonly options: AddressMoveOptions) {
    this.job = new Job({
      name: 'etcd_address',
      observer: options.jobObserver,
      rest: options.jobObserver?.rest,
      interval,
      run: async () => this.watch(),
      onError: (err) => options.logger.debug({ err }, "this node's address could not be checked"),
    });
  }

  start(): void {
    this.warnAt = performance.now() + stuckAfter;
    this.job.start();
  }

  /** Checks at once. An old copy's etcd usually crashes at the first heartbeat, which names entries that it lacks. */
  wake(): void {
    this.job.wake();
  }

  /** Idempotent. */
  async close(): Promise<void> {
    await this.job.close();
  }

  /** Call this if the member lists itself at another address than the configured one. Throws EtcdError, FolderError. */
  async announce(): Promise<void> {
    const { etcd, client, folder, configured, logger } = this.options;
    const { signal } = this.job;
    const call = { deadline: 5_000, signal };
    const { header, members } = await etcd.memberList({ linearizable: true }, call);
    const own = members.find(({ ID }) => ID === header?.memberId);
    if (!own) return;
    const { nodeId, claimed = [] } = folder.record;
    const [from, to] = [addressOf(own.peerURLs), configured[nodeId] ?? ''];
    if (from === to || this.stopIfSuperseded([{ id: own.ID.toString(16), address: from }])) return;
    if (await this.stopIfOriginalRuns()) return;
    await folder.noteMove({ claimed: [...new Set([...claimed, from, to])] });
    await etcd.memberUpdate({ ID: own.ID, peerURLs: own.peerURLs.map((url) => url.replace(from, to)) }, call);
    logger.info({ from, to }, `the cluster now knows ${nodeId} at ${to}`);
    // Further members that move know only this one's old address, and could not reach it as their leader.
    await handOver(etcd, client, 3_000, signal);
  }

  /** Returns whether the list shows that another copy has moved the member. */
  stopIfSuperseded(members: readonly Pick<PeerMember, 'id' | 'address'>[]): boolean {
    const { folder, onDuplicate } = this.options;
    const address = findSuccessor(folder.record, members);
    if (address !== undefined) onDuplicate(superseded(folder, address), address);
    return address !== undefined;
  }

  /** Until a move is proposed, the original has precedence. Returns whether it has come back. */
  private async stopIfOriginalRuns(): Promise<boolean> {
    const { folder, configured, client, listen, names, onDuplicate } = this.options;
    const { nodeId, peers, clusterId, claimed = [] } = folder.record;
    const from = peers[nodeId] ?? '';
    if (claimed.includes(configured[nodeId] ?? '')) return false;
    const view = await client.cluster(from, { deadline: 1_000, signal: this.job.signal });
    if (!view || view.clusterId !== clusterId || (await leadsTo(from, listen, names))) return false;
    onDuplicate(stillRuns(folder.record));
    return true;
  }

  private async watch(): Promise<void> {
    const { etcd, sharedStatus, folder, configured, logger } = this.options;
    const { signal } = this.job;
    // A member that follows a leader finds every move in its own list.
    if (this.options.jobObserver?.rest?.isOn || sharedStatus.hadLeader(statusAge)) return;
    const status = await memberStatus(etcd, { deadline: 500, signal }).catch(() => undefined);
    if (status?.hasLeader) return;
    const views = await askMembers({ ...this.options, signal });
    if (this.stopIfSuperseded([...views.values()].flatMap(({ members }) => members))) return;
    if (!isMoving(folder.record, configured) || (await this.stopIfOriginalRuns())) return;
    if (performance.now() < this.warnAt) return;
    this.warnAt = Infinity;
    logger.warn(
      {},
      'this node finds no leader to tell its new address to. If the cluster is working without this node, replace the node. ' +
        `Otherwise, start more nodes. If a majority is already running, ${recoverAdvice}.`,
    );
  }
}
