// The healthy side of a repair. The plan is stored in etcd before the old member is removed, so any voter can finish it, and
// it is the lock that allows one repair at a time. Each run takes one step, and every step can be repeated.
import type { Logger } from 'pino';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { ClusterMember, Membership } from '../../cluster/etcd-supervisor/membership.js';
import type { DamagedNode, PeerClient, RepairNotice } from '../../cluster/etcd-supervisor/peer-client.js';
import type { Peers } from '../../cluster/etcd-supervisor/peers.js';
import type { Repair, RepairStore, StoredRepairs } from '../../cluster/repair/repair-store.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { errorMessage } from '../../platform/text/error-message.js';

/** Milliseconds between runs, and for a response on a Raft port. */
const interval = 1_000;
const deadline = 2_000;
/** Milliseconds for which the other voters leave a repair to the leader's node, which may be too old to know of repairs. */
const leaderHeadStart = 10_000;
const lineageLength = 20;

export type RepairCoordinatorDependencies = {
  readonly store: Pick<RepairStore, 'read' | 'write' | 'current'>;
  readonly membership: Pick<Membership, 'current' | 'requireReplaceable' | 'remove' | 'add'>;
  readonly raft: Pick<PeerClient, 'damaged'>;
  readonly clusterId: () => string | undefined;
  /** The other nodes that are not known to be healthy. */
  readonly suspects: () => Peers;
  readonly member: () => MemberStatus | undefined;
  /** Whether any other voter reaches this node's Raft port. */
  readonly isReachedByOthers: (nodeId: string) => Promise<boolean>;
  readonly logger: Pick<Logger, 'debug' | 'info'>;
  readonly jobObserver: JobObserver | undefined;
};

export type WaitingNode = DamagedNode & { readonly address: string };

/** Finds the nodes that wait for a repair, and replaces their members with learners. */
export class RepairCoordinator {
  /** By node id, as of the last run. */
  private waiting: ReadonlyMap<string, WaitingNode> = new Map();
  private foundAt = 0;
  private workSince = Infinity;
  private readonly job: Job;

  constructor(private readonly dependencies: RepairCoordinatorDependencies) {
    this.job = new Job({
      name: 'node_repairs',
      observer: dependencies.jobObserver,
      interval,
      rest: dependencies.jobObserver?.rest,
      run: async () =>
        this.run().catch(async (error: unknown) => {
          const waiting = errorMessage(error);
          await Promise.all([...this.waiting.values()].map(async (node) => this.tell(node, { waiting })));
          throw error;
        }),
      onError: (err) => dependencies.logger.debug({ err }, 'no node can be repaired now'),
    });
  }

  /** What the node has said on its Raft port. Undefined during a long step, which another voter may have overtaken. */
  damageOf(nodeId: string): DamagedNode | undefined {
    return performance.now() - this.foundAt < 2 * interval + deadline ? this.waiting.get(nodeId) : undefined;
  }

  start(): void {
    this.job.start();
  }

  /** Does not wait for a step that is under way. It ends when the engine closes its client. */
  close(): void {
    void this.job.close();
  }

  async run(): Promise<void> {
    const { store, membership, member: memberNow } = this.dependencies;
    await this.findWaiting();
    const member = memberNow();
    if (!member?.hasLeader || member.learner) return;
    const candidates = [...this.waiting.values()].filter(({ diskFailing }) => !diskFailing);
    const hasWork = candidates.length > 0 || (await store.current()) !== undefined;
    this.workSince = hasWork ? Math.min(this.workSince, performance.now()) : Infinity;
    if (!hasWork || (!member.leads && performance.now() - this.workSince < leaderHeadStart)) return;
    const stored = await store.read();
    const members = await membership.current();
    const { current } = stored.state;
    for (const node of candidates) {
      const target = members.find(({ address }) => address === node.address);
      if (!current || current.address === node.address) {
        if (target && isDamagedMember(node, target, stored) && target.id !== current?.formerId) {
          if (await this.begin(stored, node, target, members)) return this.job.wake();
        } else if (target && !current && isFreshLearner(target)) {
          // An operator has replaced the member.
          await this.tell(node, { learnerId: target.id });
        }
      } else if (target && isDamagedMember(node, target, stored)) {
        await this.tell(node, { waiting: `${current.nodeId} is being repaired first` });
      }
    }
    if (current) await this.advance(stored, current, members);
  }

  private async findWaiting(): Promise<void> {
    const { raft, suspects, clusterId } = this.dependencies;
    const found = await Promise.all(
      Object.entries(suspects()).map(async ([nodeId, address]) => {
        const node = await raft.damaged(address, { deadline, signal: this.job.signal });
        if (node?.nodeId !== nodeId || (node.clusterId !== undefined && node.clusterId !== clusterId()))
          return [];
        return [[nodeId, { ...node, address }] as const];
      }),
    );
    this.waiting = new Map(found.flat());
    this.foundAt = performance.now();
  }

  /** Returns whether the repair has begun. */
  private async begin(
    stored: StoredRepairs,
    node: WaitingNode,
    target: ClusterMember,
    members: readonly ClusterMember[],
  ): Promise<boolean> {
    const { nodeId, address } = node;
    if (!(await this.isReplaceable(node, target, members))) return false;
    if (!(await this.dependencies.store.write(stored, { current: { nodeId, address, formerId: target.id } })))
      return false;
    this.dependencies.logger.info({ node: nodeId }, `started repairing ${nodeId}`);
    return true;
  }

  private async advance(
    stored: StoredRepairs,
    repair: Repair,
    members: readonly ClusterMember[],
  ): Promise<void> {
    const { store, membership, logger } = this.dependencies;
    const { nodeId, address, formerId, learnerId } = repair;
    const node = this.waiting.get(nodeId);
    const former = members.find(({ id }) => id === formerId);
    const learner = members.find(({ id }) => id === learnerId);
    if (former && !repair.removing) {
      // The node must know that the removal is part of its repair.
      const isWanted = node && isDamagedMember(node, former, stored);
      const goesOn =
        isWanted && (await this.isReplaceable(node, former, members)) && (await this.tell(node, {}));
      await store.write(stored, { current: goesOn ? { ...repair, removing: true } : undefined });
      this.job.wake();
    } else if (former) {
      if (await this.isReplaceable(repair, former, members)) await membership.remove(formerId);
      // The node has found its data intact after all.
      else if (await this.dependencies.isReachedByOthers(nodeId))
        await store.write(stored, { current: undefined });
      else return;
      this.job.wake();
    } else if (learnerId === undefined) {
      if (node) await this.tell(node, {});
      const added = await membership.add(nodeId, address).catch(async (error: unknown) => {
        // An operator has given the node another place meanwhile.
        if (error instanceof EngineError && error.code === 'MEMBER_EXISTS')
          await store.write(stored, { current: undefined });
        throw error;
      });
      const known = stored.state.lineages[nodeId] ?? [];
      const lineage = [...(known.includes(formerId) ? known : [formerId]), added.id].slice(-lineageLength);
      const lineages = { ...stored.state.lineages, [nodeId]: lineage };
      await store.write(stored, { current: { ...repair, learnerId: added.id }, lineages });
      this.job.wake();
    } else if (learner?.learner) {
      if (node) await this.tell(node, { learnerId });
    } else if ((await store.write(stored, { current: undefined })) && learner) {
      logger.info({ node: nodeId }, `${nodeId} has been repaired`);
    }
  }

  /** Tells the node why not. */
  private async isReplaceable(
    node: Pick<Repair, 'nodeId' | 'address'>,
    target: ClusterMember,
    members: readonly ClusterMember[],
  ): Promise<boolean> {
    const { membership, isReachedByOthers } = this.dependencies;
    try {
      await membership.requireReplaceable(members, target, node.nodeId);
      if (!(await isReachedByOthers(node.nodeId))) return true;
      await this.tell(node, { waiting: `some nodes can still reach a running instance of ${node.nodeId}` });
    } catch (error) {
      if (!(error instanceof EngineError) || error.code !== 'UNSAFE') throw error;
      await this.tell(node, { waiting: error.message });
    }
    return false;
  }

  /** Returns whether the node still wants its repair. */
  private async tell({ address }: Pick<Repair, 'address'>, notice: RepairNotice): Promise<boolean> {
    const node = await this.dependencies.raft.damaged(address, { deadline, signal: this.job.signal }, notice);
    return node?.diskFailing === false;
  }
}

function isFreshLearner({ learner, started }: ClusterMember): boolean {
  return learner && !started;
}

/** Whether the node's data is that of this member, or of an earlier one that repairs have replaced with it. */
function isDamagedMember(
  { nodeId, memberId, kind }: DamagedNode,
  member: ClusterMember,
  { state }: StoredRepairs,
): boolean {
  // A learner that has never started has nothing to miss.
  if (isFreshLearner(member)) return memberId === member.id && kind !== 'missing';
  if (memberId === member.id) return true;
  const lineage = state.lineages[nodeId] ?? [];
  return memberId === undefined || (lineage.includes(memberId) && lineage.includes(member.id));
}
