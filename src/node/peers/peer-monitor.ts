import { create, toBinary } from '@bufbuild/protobuf';
import {
  GetNodeRequestSchema,
  NodeService,
  type SettingDigests,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { NodeHealth, type Node } from '../../api/holdfast/v1/cluster_pb.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import type { PeerClient } from '../../cluster/etcd-supervisor/peer-client.js';
import type { OtherNode } from '../../features/paging/monitors/node-reports.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { NodeIdentity } from '../../rpc/node-view.js';
import type { ClockSample } from '../clock/majority-time.js';
import type { ServiceClock } from '../clock/service-clock.js';
import { hostOf } from '../../transport/network/bind-address.js';
import type { NodeAddress, NodeClient } from './node-client.js';
import type { NodeDirectory } from './node-directory.js';
import { hasPrivatePort, peerEndpoints, type PeerEndpoint } from './peer-endpoints.js';
import { RoundTripWindow } from './round-trip-window.js';

/** Milliseconds between rounds: until the time is known, while something is wrong or unmeasured, and otherwise. */
const intervals = { starting: 200, troubled: 1_000, steady: 5_000 };
/** Milliseconds for an answer on the Raft port. */
const raftTimeout = 2_000;
/** Milliseconds for which a failure may last before it is reported. Nodes that start or stop fail for a moment. */
const reportAfter = 5_000;
/** Milliseconds that a reading of a clock may take. A process that was paused meanwhile needs longer. */
const maxRoundTrip = 4_000;
/** Milliseconds for which a node that stops waits until the others know. */
const farewellTimeout = 500;

/** A node whose Raft port answers, but not its port for files and other requests between nodes. */
export type BrokenLink = { readonly nodeId: string; readonly address: string; readonly reason: string };

export type RoundTrip = { readonly nodeId: string; readonly milliseconds: number };

type Member = Pick<ClusterMember, 'name' | 'address' | 'learner'>;

export type PeerMonitorDependencies = {
  readonly identity: () => NodeIdentity;
  readonly members: () => readonly Member[];
  readonly directory: Pick<NodeDirectory, 'get' | 'secret' | 'commitSecret' | 'processToken' | 'refresh'>;
  readonly calls: Pick<NodeClient, 'probe' | 'ask' | 'keepOnly'>;
  readonly raft: Pick<PeerClient, 'clock'>;
  readonly clock: ServiceClock;
  /** Called when a node answers that did not before. */
  readonly onReachable: () => void;
  /** Called for each response to a probe. */
  readonly onSettings?: (nodeId: string, settings: SettingDigests | undefined) => void;
  readonly jobObserver?: JobObserver | undefined;
};

type PeerState = {
  /** Where the node has last answered as itself. */
  endpoint?: PeerEndpoint;
  reachable?: boolean;
  /** From the last probe, if that has succeeded. */
  status?: Node | undefined;
  /** The keys of the conditions that it had announced then. */
  announced?: readonly string[];
  /** From the last probe that has succeeded. */
  report?: Omit<OtherNode, 'nodeId' | 'hasStopped'>;
  /** When it has announced its shutdown, on the monotonic clock. Undefined once it responds again. */
  stopTime?: number | undefined;
  readonly roundTrip: RoundTripWindow;
  /** On the monotonic clock. */
  brokenSince?: number | undefined;
  broken?: BrokenLink | undefined;
};

/**
 * Probes the other nodes in rounds: finds the address at which each answers as itself, reads its clock and its status,
 * and measures the round-trip time.
 */
export class PeerMonitor {
  private readonly states = new Map<string, PeerState>();
  /** All other nodes have answered in the last round. */
  isWhole = true;
  private readonly job: Job;
  isStarted = false;

  constructor(private readonly dependencies: PeerMonitorDependencies) {
    this.job = new Job({
      name: 'peer_probes',
      observer: dependencies.jobObserver,
      firstDelay: 0,
      interval: () => this.nextDelay(),
      run: async () => this.run(),
    });
  }

  /** The best address of each other member that has announced one, by node id. Those that answer come first. */
  get addresses(): ReadonlyMap<string, NodeAddress> {
    const rank = ({ nodeId }: NodeAddress): number => (this.stateOf(nodeId).reachable === false ? 1 : 0);
    const best = this.others.flatMap((member) => this.addressesOf(member).slice(0, 1));
    return new Map(best.sort((a, b) => rank(a) - rank(b)).map((node) => [node.nodeId, node]));
  }

  get brokenLinks(): BrokenLink[] {
    return this.others.flatMap(({ name }) => this.stateOf(name).broken ?? []);
  }

  /** This node's round-trip times to the nodes that answer, sorted by id. */
  get roundTrips(): RoundTrip[] {
    return [...this.statuses.keys()].sort().flatMap((nodeId) => {
      const { milliseconds } = this.stateOf(nodeId).roundTrip;
      return milliseconds === undefined ? [] : [{ nodeId, milliseconds }];
    });
  }

  /** The status of each other node that has answered its last probe, by node id. It can be one round old. */
  get statuses(): ReadonlyMap<string, Node> {
    const statuses = this.others.flatMap(({ name }) => this.stateOf(name).status ?? []);
    return new Map(statuses.map((status) => [status.id, status]));
  }

  /** The keys of the conditions that the responding nodes have announced. */
  get announcedConditions(): string[] {
    return [...this.statuses.keys()].flatMap((nodeId) => this.stateOf(nodeId).announced ?? []);
  }

  get monitorReports(): OtherNode[] {
    return this.others.map(({ name: nodeId }) => {
      const state = this.stateOf(nodeId);
      state.report ??= { heardTime: this.dependencies.clock.now() };
      return { ...state.report, nodeId, hasStopped: state.stopTime !== undefined };
    });
  }

  noteStopped(nodeId: string): void {
    const state = this.states.get(nodeId);
    if (state) state.stopTime = this.dependencies.clock.machine.monotonic();
  }

  /** How a node has responded to its last probe. */
  contactWith(nodeId: string): 'unknown' | 'full' | 'raft-only' | 'none' {
    const { reachable, brokenSince } = this.stateOf(nodeId);
    if (reachable === undefined) return 'unknown';
    if (reachable) return 'full';
    return brokenSince === undefined ? 'none' : 'raft-only';
  }

  start(): void {
    this.isStarted = true;
    this.job.start();
  }

  /** Tells the other nodes, so that heartbeat monitors don't wait for this one. */
  async close(): Promise<void> {
    const { calls } = this.dependencies;
    const request = create(GetNodeRequestSchema, { probe: true, readiness: true, stopping: true });
    const bytes = Buffer.from(toBinary(GetNodeRequestSchema, request));
    const told = [...this.addresses.values()]
      .filter(({ nodeId }) => this.stateOf(nodeId).reachable)
      .map(async (node) => calls.ask(NodeService.method.getNode, node, bytes, farewellTimeout));
    await Promise.all([this.job.close(), Promise.allSettled(told)]);
  }

  /** Never throws. */
  async round(signal?: AbortSignal): Promise<void> {
    const { clock, members } = this.dependencies;
    const voters = members().filter(({ learner }) => !learner).length;
    const samples: ClockSample[] = [];
    await Promise.all(
      this.others.map(async (member) => {
        const sample = await this.probe(member, signal);
        if (!sample || member.learner || sample.error > maxRoundTrip / 2) return;
        samples.push(sample);
        // Dead machines answer only by a timeout, for which a start must not wait.
        clock.compare(samples, voters, false);
      }),
    );
    if (!signal?.aborted) clock.compare(samples, voters, true);
  }

  private async run(): Promise<void> {
    const { calls, directory } = this.dependencies;
    // A node may have returned at another port.
    if (!this.isWhole) await directory.refresh().catch(() => undefined);
    await this.round(this.job.signal);
    calls.keepOnly(this.others.flatMap((member) => this.addressesOf(member)));
    this.isWhole = this.others.every(({ name }) => this.stateOf(name).reachable);
    if (!this.isWhole) this.dependencies.jobObserver?.rest?.interrupt();
  }

  private nextDelay(): number {
    const { clock } = this.dependencies;
    if (!clock.known) return intervals.starting;
    const isMeasured = this.roundTrips.length === this.others.length;
    const isHealthy = [...this.statuses.values()].every(({ health }) => health === NodeHealth.HEALTHY);
    return this.isWhole && isMeasured && isHealthy && clock.confirmedNow() !== undefined
      ? intervals.steady
      : intervals.troubled;
  }

  private async probe(member: Member, signal: AbortSignal | undefined): Promise<ClockSample | undefined> {
    const { calls, clock } = this.dependencies;
    const state = this.stateOf(member.name);
    let failure: BrokenLink | undefined;
    for (const node of this.addressesOf(member)) {
      if (signal?.aborted) return undefined;
      try {
        const begin = clock.machine.monotonic();
        const heardTime = clock.now();
        const { clock: other, node: status, settings, announced, monitors } = await calls.probe(node);
        const { middle, error } = this.since(begin);
        this.noteReachable(state, node);
        state.status = status;
        state.announced = announced;
        state.report = {
          heardTime,
          availableSince: monitors?.availableSince,
          refusedSince: monitors?.refusedSince,
        };
        if (begin > (state.stopTime ?? Infinity)) state.stopTime = undefined;
        this.dependencies.onSettings?.(node.nodeId, settings);
        if (!other) return undefined;
        state.roundTrip.add(begin, middle + error);
        const service = other.serviceTime === undefined ? undefined : other.serviceTime - middle;
        return { wall: other.wallTime - middle, service, confirmed: other.confirmed, error };
      } catch (error) {
        failure ??= { nodeId: node.nodeId, address: node.address, reason: reasonOf(error) };
      }
    }
    state.reachable = false;
    state.status = undefined;
    const sample = await this.probeRaft(member, signal);
    this.noteBroken(state, sample && failure);
    return sample;
  }

  /** etcd dates its responses, so clocks can be compared wherever Raft works. */
  private async probeRaft(member: Member, signal: AbortSignal | undefined): Promise<ClockSample | undefined> {
    const { raft, clock, identity } = this.dependencies;
    const begin = clock.machine.monotonic();
    const other = await raft.clock(member.address, { deadline: raftTimeout, signal });
    if (other?.clusterId !== identity().clusterId) return undefined;
    const { middle, error } = this.since(begin);
    const halfSecond = 500;
    return { wall: other.time + halfSecond - middle, error: error + halfSecond };
  }

  private since(begin: number): { readonly middle: number; readonly error: number } {
    const error = (this.dependencies.clock.machine.monotonic() - begin) / 2;
    return { middle: begin + error, error };
  }

  private noteReachable(state: PeerState, node: NodeAddress): void {
    const { onReachable } = this.dependencies;
    const isBack = state.reachable === false;
    state.endpoint = node;
    state.reachable = true;
    this.noteBroken(state, undefined);
    if (isBack) onReachable();
  }

  /** `link`: undefined if it works, or if the whole node is away. */
  private noteBroken(state: PeerState, link: BrokenLink | undefined): void {
    const { clock } = this.dependencies;
    const now = clock.machine.monotonic();
    state.brokenSince = link && (state.brokenSince ?? now);
    state.broken = now - (state.brokenSince ?? now) >= reportAfter ? link : undefined;
  }

  /** The one that has worked last comes first. */
  private addressesOf({ name: nodeId, address }: Member): NodeAddress[] {
    const { directory, identity } = this.dependencies;
    const { secret, processToken } = directory;
    const record = directory.get(nodeId);
    if (!hasPrivatePort(record) || secret === undefined) return [];
    const { clusterId, nodeId: sender } = identity();
    const raftHost = hostOf(address);
    const { endpoint: last } = this.stateOf(nodeId);
    const rank = (one: PeerEndpoint): number =>
      one.address === last?.address && one.raftTls === last.raftTls ? 0 : 1;
    return peerEndpoints(raftHost, record, directory.commitSecret)
      .map((endpoint) => ({ ...endpoint, nodeId, clusterId, sender, raftHost, secret, processToken }))
      .sort((a, b) => rank(a) - rank(b));
  }

  private get others(): readonly Member[] {
    const { members, identity } = this.dependencies;
    return members().filter(({ name }) => name !== '' && name !== identity().nodeId);
  }

  private stateOf(nodeId: string): PeerState {
    const state = this.states.get(nodeId) ?? { roundTrip: new RoundTripWindow() };
    this.states.set(nodeId, state);
    return state;
  }
}

/** grpc-js wraps the system's error in sentences of its own. */
function reasonOf(error: unknown): string {
  const { message, details = message } = error as Error & { readonly details?: string };
  if (details.startsWith('Deadline exceeded')) return 'timed out';
  return details.replace(/^.*Last error: (Error: )?/, '').replace(/\.? *(Resolution note:.*)?$/s, '');
}
