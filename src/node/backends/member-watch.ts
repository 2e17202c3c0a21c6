import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import {
  positionOf,
  sameMoment,
  type CachedRead,
  type MemberStatus,
} from '../../cluster/etcd-supervisor/member-status.js';
import { Job } from '../../platform/jobs/job.js';
import type { Rest } from '../../platform/jobs/rest.js';
import { runsJobs } from '../leadership/job-runner.js';
import type { Cluster } from '../status/cluster.js';
import { isCorrupt } from '../status/node-status-reporter.js';
import type { ClusterParts } from './cluster-parts.js';
import type { NodeState } from './node-state.js';

/** Milliseconds between checks of the member. */
const watchInterval = 500;
/** Milliseconds after an election until the probes show the new leader's node as it is. */
const newLeaderTime = 3_000;
/** Milliseconds without a status after which the store tests the member too. */
const slowStatus = 200;
/** Milliseconds between reads of the members, the directory and the disk's free space. */
const reviewInterval = 5_000;

/** Checks this node's etcd member twice a second, and keeps `NodeState` and the node's announcement current. */
export class MemberWatch {
  private readonly state: NodeState;
  private readonly engine: Engine;
  private readonly nodeId: string;
  private readonly job: Job;
  private readonly rest: Rest | undefined;
  private readonly listing: CachedRead<void>;
  /** The last known leader and its term. */
  private leader: string | undefined;
  /** Both by `performance.now`. */
  private leaderSince = 0;
  private nextReview = 0;

  constructor(
    private readonly parts: ClusterParts,
    private readonly view: Pick<Cluster, 'ready' | 'readiness'>,
  ) {
    const { engine, settings, jobObserver } = parts.context;
    this.state = parts.state;
    this.engine = engine;
    this.nodeId = settings.nodeId;
    this.rest = jobObserver.rest;
    this.job = new Job({
      name: 'member_status',
      observer: jobObserver,
      firstDelay: 0,
      interval: watchInterval,
      rest: this.rest,
      run: async () => this.check(),
    });
    this.listing = engine.sharedStatus.cache(async () => {
      this.state.members = await engine.membership.list();
    });
  }

  start(): void {
    this.state.reaching = true;
    this.job.start();
  }

  async close(): Promise<void> {
    this.state.reaching = false;
    await this.job.close();
  }

  /** Learns the cluster's id and members, and returns whether it has. Announcing this node can wait: etcd may be full. */
  async join(): Promise<boolean> {
    this.state.clusterId ||= (await this.engine.status()).member?.clusterId ?? '';
    await this.meet();
    return (await this.parts.listMembers()) !== undefined && this.state.clusterId !== '';
  }

  /** Updates `ready` and the addresses of the other nodes. */
  private async check(): Promise<void> {
    const { state } = this;
    const { reporter, writerLinks, schema } = this.parts;
    // A node that is no longer ready should not let its callers wait for the store to find out too.
    const slow = setTimeout(() => state.store?.askIfSilent(0), slowStatus);
    const { member } = await this.engine.status(sameMoment);
    clearTimeout(slow);
    const isUnchanged = member && state.member && positionOf(member) === positionOf(state.member);
    state.member = member;
    state.store?.askIfSilent();
    state.reaching = !this.job.closed && state.reaches(member) && !isCorrupt(member);
    state.leads = state.reaching && member?.leads === true;
    this.noteLeader(member);
    state.runsJobs = state.reaching && member?.learner === false && this.isJobRunner(member);
    if (isUnchanged && this.isWell) this.rest?.noteCalm();
    else this.rest?.interrupt();
    const isReview = performance.now() >= this.nextReview;
    if (isReview) this.nextReview = performance.now() + reviewInterval - watchInterval / 2;
    writerLinks.follow(await this.findLeader(member));
    const waited = !this.acquainted;
    if (state.reaching && (waited || isReview)) await this.meet();
    if (isReview) await this.listing.get().catch(() => undefined);
    if (state.reaching) reporter.clearFault();
    // People who make room on a full disk want to see it.
    if (isReview || reporter.hasFault) await reporter.measureDisk();
    // Also runs once all other nodes have announced themselves, so that a new cluster is complete at once.
    const due = isReview || (waited && this.acquainted);
    if (state.leads && due) await schema.raise();
  }

  private isJobRunner({ leads, leaderId }: MemberStatus): boolean {
    const { nodeId } = this;
    return runsJobs({
      nodeId,
      isFit: this.parts.leadership.isFit && !this.parts.repair.rowCopies.damaged.hasAny,
      leaderId: leads ? nodeId : this.state.nameOf(leaderId),
      isLeaderNew: performance.now() - this.leaderSince < newLeaderTime,
      peers: [...this.parts.peers.statuses.values()],
      voters: this.state.members.filter(({ learner }) => !learner).length,
    });
  }

  private get isWell(): boolean {
    return this.view.ready && this.view.readiness === 'ready' && this.acquainted && this.parts.peers.isWhole;
  }

  /** Returns the id of the leader's node; undefined if this node leads or the leader is unknown. */
  private async findLeader(member: MemberStatus | undefined): Promise<string | undefined> {
    const id = member?.leaderId;
    if (id === undefined || member?.leads || !this.state.reaching) return undefined;
    if (!this.state.nameOf(id)) await this.parts.listMembers();
    return this.state.nameOf(id) || undefined;
  }

  private noteLeader(member: MemberStatus | undefined): void {
    if (member?.leaderId === undefined) return;
    const leader = `${member.leaderId} ${member.term}`;
    if (this.leader === leader) return;
    if (this.state.noteTerm(member.term)) {
      const election = { leader: this.state.nameOf(member.leaderId), term: String(member.term) };
      this.parts.context.logger.info(election, 'the cluster has elected a leader');
    }
    this.leaderSince = performance.now();
    this.leader = leader;
  }

  /**
   * Whether this node has announced its addresses and knows those of all peers. A login can then return all
   * addresses.
   */
  private get acquainted(): boolean {
    return (
      this.state.announced && Object.keys(this.engine.knownPeers).every((id) => this.parts.directory.get(id))
    );
  }

  async meet(): Promise<void> {
    const { state, nodeId } = this;
    const { directory } = this.parts;
    try {
      if (!state.announced) await directory.secrets.read();
      // Afterwards, `ClusterTrust` keeps the records current.
      if (!this.acquainted) await directory.refresh();
      if (state.announced && directory.hasOwnToken(nodeId) && directory.hasOwnHold(nodeId)) return;
      const { own } = state;
      await directory.announce(nodeId, own);
      state.announced = own === state.own;
      await directory.refresh();
    } catch (error) {
      this.parts.context.logger.debug(
        { err: error },
        'the addresses of the nodes cannot be read or written now',
      );
    }
  }
}
