import type { DescMessage, DescMethodUnary, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import type { Logger } from 'pino';
import { NodeService } from '../../api/holdfast/internal/v1/node_pb.js';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import { quorumRead } from '../../cluster/etcd-client/quorum-read.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { handOver } from '../../cluster/etcd-supervisor/leadership.js';
import { ownAddress } from '../../cluster/etcd-supervisor/listen-address.js';
import { memberStatus, type MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import type { Condition } from '../conditions/conditions.js';
import type { NodeClient } from '../peers/node-client.js';
import type { PeerMonitor } from '../peers/peer-monitor.js';
import { version } from '../../process/version.js';
import { BlockedStreams } from './blocked-streams.js';
import { DeadStreams, type VoterContact } from './dead-streams.js';
import { FitnessMonitor } from './fitness-monitor.js';
import { LeaderPlacement, type Candidacy, type TransferCounts } from './leader-placement.js';
import { RaftPortGuard, checkRaftPort, type PortState, type Witness } from './raft-port-guard.js';
import { longestRoundTrip, type Topology } from './topology.js';

/** Milliseconds between steps. */
const intervals = { guard: 400, streams: 500, placement: 1_000 };
/** Milliseconds. `prompt`: for a healthy member. On long links, see `promptTime`. */
const timeouts = {
  prompt: 400,
  candidacy: 1_000,
  stepDown: 25_000,
  transfer: 2_000,
  diagnosis: 2_000,
  // The system repeats a lost request for a connection after a second.
  contact: 1_500,
  longestProbe: 10_000,
};

export type LeadershipDependencies = {
  readonly nodeId: string;
  readonly engine: Engine;
  readonly peers: Pick<PeerMonitor, 'addresses' | 'statuses' | 'roundTrips' | 'contactWith'>;
  readonly calls: Pick<NodeClient, 'ask'>;
  readonly members: () => readonly ClusterMember[];
  /** At the last check. */
  readonly member: () => MemberStatus | undefined;
  /** False while the node starts, stops, defragments or reaches no majority. */
  readonly isServing: () => boolean;
  /** Whether one of the store's requests is overdue. */
  readonly isStoreWaiting: () => boolean;
  /** As `EtcdStore.isPrompt`. */
  readonly isStorePrompt: () => boolean;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
  readonly jobObserver?: JobObserver | undefined;
};

/** See `StayAsideResponse` in node.proto. */
type StepDownResult = { readonly wasLeader: boolean; readonly leaderId: string };

/** Connects `LeaderPlacement`, `FitnessMonitor` and the guards of Raft's connections to the member and to the other nodes. */
export class Leadership {
  private readonly placement: LeaderPlacement;
  private readonly monitor: FitnessMonitor;
  private readonly guard: RaftPortGuard;
  private readonly placementJob: Job;
  private readonly guardJob: Job;
  private readonly streamsJob: Job;
  private routineChecks = 0;

  constructor(private readonly dependencies: LeadershipDependencies) {
    const { nodeId, engine, member, isServing, logger, jobObserver } = dependencies;
    const now = (): number => performance.now();
    this.placement = new LeaderPlacement({
      nodeId,
      version,
      now,
      logger,
      topology: () => this.topology,
      candidacyOf: async (id) => this.candidacyOf(id),
      // An unfit node may be unable to open a connection for a probe.
      transfer: async (to, reason) =>
        handOver(
          engine.client,
          reason === 'unfit' ? undefined : engine.peers,
          timeouts.transfer,
          undefined,
          to,
        ),
    });
    this.monitor = new FitnessMonitor({
      ...dependencies,
      placement: this.placement,
      otherVoters: () => this.otherVoters,
      healthyNodes: () => this.topology.healthy.size,
      candidacyOf: async (id) => this.candidacyOf(id),
      askToCampaign: async (id, leaderId) =>
        (await this.request(id, NodeService.method.campaign, { leaderId }, timeouts.transfer))?.replaced ===
        true,
      campaign: async (term) => this.campaign((status) => status.term === term),
      roundTrip: () => longestRoundTrip(dependencies.peers.roundTrips),
      onDoubt: (delay) => this.placementJob.wake(delay),
    });
    this.guard = new RaftPortGuard({
      now,
      logger,
      state: () => ({ leads: member()?.leads ?? false, serving: isServing() }),
      leadsNow: async () => (await this.memberNow())?.leads,
      reachesQuorum: async () => (isServing() && dependencies.isStorePrompt()) || this.reachesQuorum(),
      checkPort: async (isRoutine) => this.checkPort(isRoutine),
      restartMember: () => {
        if (!this.guardJob.closed) engine.restartMember('its Raft port is blocked');
      },
      resign: async () => this.placement.resign(await this.memberNow(), 'blocked'),
    });
    this.placementJob = new Job({
      name: 'leader_placement',
      observer: jobObserver,
      interval: intervals.placement,
      rest: jobObserver?.rest,
      isBusy: () => member()?.leads === true,
      run: async (lag) => {
        await this.monitor.step();
        if (!this.monitor.fitness.asideReason) await this.placement.step(member(), lag);
      },
    });
    this.guardJob = new Job({
      name: 'raft_port_guard',
      observer: jobObserver,
      interval: intervals.guard,
      rest: jobObserver?.rest,
      isBusy: () => this.guard.isTroubled,
      run: async () =>
        engine.maintenance.defragmenting || this.otherVoters.length === 0 ? 'skipped' : this.guard.step(),
    });
    const streams = new DeadStreams({
      member,
      now,
      logger,
      probeVoters: async () => Promise.all(this.otherVoters.map(async (voter) => this.contactWith(voter))),
      startDuration: () => (engine.maintenance.defragmenting ? undefined : engine.startDuration),
      restartMember: () => {
        if (!this.streamsJob.closed) engine.restartMember('replacing its connections');
      },
    });
    const blocked = new BlockedStreams<ClusterMember>({
      missing: () => {
        if (!member()?.leads) return [];
        return this.otherVoters.filter(({ name }) => dependencies.peers.contactWith(name) === 'none');
      },
      isSilent: async ({ address }) => (await engine.peers.knock(address, timeouts.contact)) === 'silent',
      closeStreams: async ({ id }) => {
        const [own, options] = [member(), { deadline: timeouts.prompt, anyHost: true }];
        if (own) await engine.peers.closeStreams(ownAddress(engine.listen), own, id, options);
      },
    });
    this.streamsJob = new Job({
      name: 'raft_streams',
      observer: jobObserver,
      interval: intervals.streams,
      rest: jobObserver?.rest,
      run: async () => {
        await Promise.all([blocked.step(), this.hasOtherVoters && streams.step()]);
      },
    });
  }

  get transfers(): TransferCounts {
    return this.placement.transfers;
  }

  get isRaftPortBlocked(): boolean {
    return this.guard.blocked && this.hasOtherVoters;
  }

  get hasOtherVoters(): boolean {
    return this.otherVoters.length > 0;
  }

  get isFit(): boolean {
    return this.monitor.fitness.finding === undefined;
  }

  get conditions(): Condition[] {
    return this.monitor.fitness.conditions(this.dependencies.nodeId);
  }

  /** Call this for the writes of all nodes. */
  noteWritten(bytes: number): void {
    this.monitor.checks.noteWritten(bytes);
  }

  start(): void {
    this.monitor.start();
    this.placementJob.start();
    this.guardJob.start();
    this.streamsJob.start();
  }

  /** Call this when the node begins to stop. Idempotent. */
  withdraw(): void {
    void this.close();
  }

  /** Withdraws, and waits for the running steps. Idempotent. */
  async close(): Promise<void> {
    const parts = [this.monitor, this.placementJob, this.guardJob, this.streamsJob];
    await Promise.all(parts.map(async (part) => part.close()));
  }

  /** Call this before the member stops. */
  async resign(): Promise<void> {
    if (this.topology.healthy.size > 1) await this.placement.resign(await this.memberNow(), 'shutdown');
  }

  /** Keeps any node from leading for a while. Undefined if that node does not respond. */
  async stepDown(nodeId: string, seconds: number): Promise<StepDownResult | undefined> {
    const { monitor, dependencies } = this;
    if (nodeId !== dependencies.nodeId)
      return this.request(nodeId, NodeService.method.stayAside, { seconds }, timeouts.stepDown);
    const wasLeader = (await this.findLeader()) === nodeId;
    await monitor.stepDown(seconds * 1_000);
    return { wasLeader, leaderId: await this.findLeader() };
  }

  /** Stands for election if the unwanted leader still leads. Returns whether another node leads now. */
  async campaign(isUnwanted: (member: MemberStatus) => boolean): Promise<boolean> {
    const { engine, logger } = this.dependencies;
    const before = await this.memberNow();
    if (!before || this.placementJob.closed) return false;
    if (!isUnwanted(before)) return before.hasLeader;
    const options = { deadline: timeouts.candidacy, anyHost: true };
    if (!(await engine.peers.campaign(ownAddress(engine.listen), before, options)))
      logger.warn({}, 'could not call an election, because etcd did not accept the request');
    await this.reachesQuorum();
    const after = await this.memberNow();
    return after?.hasLeader === true && after.leaderId !== before.leaderId;
  }

  /** For the leader's node, and for a node that doubts its own fitness. */
  async candidacy(): Promise<Candidacy> {
    const { engine, isServing } = this.dependencies;
    const member = await this.memberNow();
    const isFull = engine.maintenance.space?.level === 'full';
    const { fitness, checks } = this.monitor;
    const sound =
      member?.learner === false && fitness.isSound && !this.placementJob.closed && !this.guard.blocked;
    return {
      eligible: sound && isServing() && !isFull && !fitness.asideReason,
      sound,
      unfit: !this.isFit,
      leads: member?.leads === true,
      leaderId: member?.leaderId ?? '',
      vitals: checks.window.reported,
      appliedIndex: BigInt(member?.appliedIndex ?? 0),
      version,
      lastMove: this.placement.lastMove,
    };
  }

  /** Whether another voter's Raft port responds. Undefined for other nodes, and if this node is too slow to tell. */
  async probeRaftPort(nodeId: string, timeout: number): Promise<boolean | undefined> {
    const { engine } = this.dependencies;
    const address = this.otherVoters.find(({ name }) => name === nodeId)?.address;
    if (address === undefined) return undefined;
    const deadline = Math.min(timeout, timeouts.longestProbe);
    const isPrompt = this.respondsLocally();
    if (await engine.peers.answers(address, { deadline })) return true;
    return (await isPrompt) ? false : undefined;
  }

  /** Asks each other voter whether it reaches this node's Raft port. Leaves out those that cannot tell. */
  async probeOwnRaftPort(): Promise<{ nodeId: string; reachable: boolean }[]> {
    return this.probeFromOthers(this.dependencies.nodeId);
  }

  /** The same for the Raft port of any voter. */
  async probeFromOthers(nodeId: string): Promise<{ nodeId: string; reachable: boolean }[]> {
    const request = { nodeId, timeout: timeouts.diagnosis };
    const witnesses = this.otherVoters.filter(({ name }) => name !== nodeId);
    const probes = witnesses.map(async ({ name }) => {
      const response = await this.request(
        name,
        NodeService.method.probeRaftPort,
        request,
        1.5 * timeouts.diagnosis,
      );
      return response?.reachable === undefined ? [] : [{ nodeId: name, reachable: response.reachable }];
    });
    return (await Promise.all(probes)).flat();
  }

  /** Asks the other nodes if this node's member hangs. Empty if none knows. */
  private async findLeader(): Promise<string> {
    // After a read, the member has heard of any election.
    await this.reachesQuorum();
    let leaderId = (await this.monitor.checks.readMember().catch(() => undefined))?.leaderId;
    leaderId ??= [...(await this.monitor.askAll()).values()].find((one) => one?.leaderId)?.leaderId;
    return this.dependencies.members().find(({ id }) => id === leaderId)?.name ?? '';
  }

  private async candidacyOf(nodeId: string): Promise<Candidacy | undefined> {
    return this.request(nodeId, NodeService.method.getCandidacy, {}, timeouts.candidacy);
  }

  private get otherVoters(): ClusterMember[] {
    const { members, nodeId } = this.dependencies;
    return members().filter(({ name, learner }) => !learner && name !== nodeId);
  }

  private get topology(): Topology {
    const { nodeId, peers } = this.dependencies;
    const { statuses, roundTrips } = peers;
    const healthy = new Map([[nodeId, roundTrips]]);
    for (const { name } of this.otherVoters) {
      const status = statuses.get(name);
      if (status?.health === NodeHealth.HEALTHY) healthy.set(name, status.roundTrips);
    }
    return { voters: this.otherVoters.length + 1, healthy };
  }

  /** A probe with TLS takes three round trips. */
  private get promptTime(): number {
    return Math.max(timeouts.prompt, Math.ceil(5 * longestRoundTrip(this.dependencies.peers.roundTrips)));
  }

  private async memberNow(): Promise<MemberStatus | undefined> {
    const { client } = this.dependencies.engine;
    return memberStatus(client, { deadline: timeouts.prompt }).catch(() => undefined);
  }

  private async reachesQuorum(): Promise<boolean> {
    const { client } = this.dependencies.engine;
    return quorumRead(client, { deadline: this.promptTime }).then(
      () => true,
      () => false,
    );
  }

  /** No probe takes the node's signal: Node.js 20 leaks memory for each signal that is derived from a long-lived one. */
  private async respondsLocally(): Promise<boolean> {
    const { peers, listen } = this.dependencies.engine;
    return peers.answers(ownAddress(listen), { deadline: timeouts.prompt, anyHost: true });
  }

  private async contactWith({ address }: ClusterMember): Promise<VoterContact> {
    const { peers } = this.dependencies.engine;
    const port = await peers.knock(address, timeouts.contact);
    if (port === 'silent') return 'silent';
    return port === 'accepted' && (await peers.answers(address, { deadline: timeouts.contact }))
      ? 'responds'
      : 'down';
  }

  private async checkPort(isRoutine: boolean): Promise<PortState> {
    if (this.guardJob.closed) return 'unknown';
    const witnesses = this.otherVoters.map((voter) => this.witness(voter));
    if (isRoutine) {
      const { statuses } = this.dependencies.peers;
      const up = this.otherVoters.filter(({ name }) => statuses.has(name));
      this.routineChecks += 1;
      const voter = up[this.routineChecks % up.length];
      const state = voter ? await this.witness(voter).probe() : 'unknown';
      if (state !== 'blocked') return state;
    }
    return checkRaftPort(witnesses, async () => this.respondsLocally());
  }

  private witness({ name, address }: ClusterMember): Witness {
    const { nodeId, engine } = this.dependencies;
    const deadline = this.promptTime;
    return {
      isReachable: async () => engine.peers.answers(address, { deadline }),
      probe: async () => {
        const request = { nodeId, timeout: 2 * deadline };
        const response = await this.request(name, NodeService.method.probeRaftPort, request, 4 * deadline);
        if (response?.reachable === undefined) return 'unknown';
        return response.reachable ? 'open' : 'blocked';
      },
    };
  }

  /** Returns undefined for every failure. */
  private async request<I extends DescMessage, O extends DescMessage>(
    nodeId: string,
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    timeout: number,
  ): Promise<MessageShape<O> | undefined> {
    const { peers, calls } = this.dependencies;
    const node = peers.addresses.get(nodeId);
    if (!node) return undefined;
    const bytes = encodeBinary(method.input, request);
    return calls
      .ask(method, node, bytes, timeout)
      .then((response) => decodeBinary(method.output, response))
      .catch(() => undefined);
  }
}
