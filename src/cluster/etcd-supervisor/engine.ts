import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { JobObserver } from '../../platform/jobs/job.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { EtcdClient } from '../etcd-client/etcd-client.js';
import { readSyncTotals, type SyncTotals } from '../etcd-client/sync-totals.js';
import { AddressBook } from '../names/address-book.js';
import { NameFallback } from '../names/name-fallback.js';
import { addressLost, awaitSafeStart, checkAddresses } from './address-check.js';
import { AddressMove } from './address-move.js';
import { planToJoin, type RequestAdmission } from './admission-plan.js';
import { chooseEtcd } from './choose-etcd.js';
import { Compactions } from './compactions.js';
import type { DataGuard } from './data-guard.js';
import { divergedMembers, noteDiverged } from './diverged-members.js';
import { DivergenceCheck } from './divergence-check.js';
import { refuseEarlierCluster } from './earlier-cluster.js';
import { EngineError } from './engine-error.js';
import type { EngineLogger } from './engine-logger.js';
import { findEtcd, takenFlags, type EtcdProgram } from './find-etcd.js';
import {
  isPlain,
  planToBegin,
  planToResume,
  peersOf,
  type FormationTiming,
  type StartPlan,
} from './formation.js';
import { handOver } from './leadership.js';
import { isForeign, ownAddress, raftListenAddress, type ListenAddress } from './listen-address.js';
import { Maintenance, type MaintenanceTiming } from './maintenance.js';
import { defaultTuning, memberFlags, type MemberTuning } from './member-flags.js';
import { SharedStatus, type MemberStatus } from './member-status.js';
import { Member, removed, type MemberState, type MemberTiming } from './member.js';
import { MembershipReconciler } from './membership-reconciler.js';
import { Membership } from './membership.js';
import { NodeFolder } from './node-folder.js';
import { flagsWithoutDns, optionalFlags } from './optional-flags.js';
import { endOrphans } from './orphan.js';
import { openTransport, PeerClient, type PeerTls, type PeerTransport } from './peer-client.js';
import { describeDifference, findPeersProblem, parseAddress, type Peers } from './peers.js';
import { isOf, isRemoved } from './removal-check.js';
import { SocketAddress } from './socket-address.js';
import { TlsMove } from './tls-move.js';

export type EngineOptions = {
  readonly nodeId: string;
  readonly peers: Peers;
  /** Only for a managed node, whose `peers` name only itself. */
  readonly requestAdmission?: RequestAdmission | undefined;
  /** `start` gets a `DataGuard`, so `open` accepts a folder that needs a repair. */
  readonly guarded?: boolean;
  /** Absolute path. The node's folder in it has the node's id as its name. */
  readonly serverData: string;
  /** Host on which the Raft port listens. Default: see `raftListenAddress`. */
  readonly listenHost?: string | undefined;
  /** The host on which the node listens for clients. Its address is remembered too. */
  readonly clientHost?: string | undefined;
  readonly peerTls?: PeerTls | undefined;
  /** Path of an etcd program. Default: the one on PATH, or the one that `npm run setup` has installed. */
  readonly etcdPath?: string | undefined;
  /** The environment's PATH. */
  readonly path: string | undefined;
  readonly logger: EngineLogger;
  readonly jobObserver?: JobObserver | undefined;
  readonly tuning?: MemberTuning;
  readonly maintenance?: Partial<MaintenanceTiming>;
  readonly supervision?: Partial<MemberTiming>;
  readonly formation?: FormationTiming;
  /** Milliseconds between comparisons of the members' data. Default: 30,000. */
  readonly comparison?: number;
};

/** `forming`: the node has no data, and does not know yet whether to found or to join a cluster. */
export type EngineState = { readonly name: 'forming' } | MemberState;

export type EngineStatus = {
  readonly state: EngineState;
  /** Undefined if the member does not answer. */
  readonly member: MemberStatus | undefined;
};

/** A node's part of the cluster: its folder and its etcd member, which it supervises and maintains. */
export class Engine {
  /**
   * A client of this node's member. It works once the member has reached a majority, until the engine is
   * closed.
   */
  readonly client: EtcdClient;
  readonly sharedStatus: SharedStatus;
  readonly membership: Membership;
  readonly maintenance: Maintenance;
  private readonly reconciler: MembershipReconciler;
  private readonly addressMove: AddressMove;
  private readonly fallback: NameFallback;
  readonly compactions: Compactions = new Compactions();
  readonly divergence: DivergenceCheck;
  private readonly listeners = new Set<(state: EngineState) => void>();
  private readonly end = new AbortController();
  private current: EngineState = { name: 'stopped' };
  private member: Member | undefined;
  /** The `optionalFlags` that the chosen etcd program knows. */
  private versionFlags: readonly string[] = [];
  private starting: Promise<void> | undefined;
  private halted: EngineError | undefined;
  private yielding: Promise<void> | undefined;
  private closing: Promise<void> | undefined;

  private constructor(
    private readonly options: EngineOptions,
    private readonly programs: readonly EtcdProgram[],
    readonly folder: NodeFolder,
    private readonly socket: SocketAddress,
    readonly transport: PeerTransport,
    readonly peers: PeerClient,
    /** Where the Raft port binds. The host may be 0.0.0.0 or `::`. */
    readonly listen: ListenAddress,
    readonly names: AddressBook,
  ) {
    const { nodeId, logger, jobObserver, tuning, maintenance = {} } = options;
    const client = new EtcdClient(socket.target);
    this.client = client;
    const sharedStatus = new SharedStatus(client, this.end.signal);
    this.sharedStatus = sharedStatus;
    this.membership = new Membership({ client, peers });
    const quotaBytes = tuning?.quotaBytes ?? defaultTuning.quotaBytes;
    this.maintenance = new Maintenance({
      client,
      sharedStatus,
      peers,
      nodeId,
      quotaBytes,
      logger,
      jobObserver,
      compactions: this.compactions,
      syncRenames: async () => this.member?.syncRenames(),
      timing: maintenance,
    });
    const relisten = async () => this.listenWithTls();
    const move = options.peerTls?.fromPlainText
      ? new TlsMove({ client, peers, folder, logger, relisten })
      : undefined;
    this.addressMove = new AddressMove({
      etcd: client,
      sharedStatus,
      client: peers,
      folder,
      configured: options.peers,
      listen,
      names,
      logger,
      jobObserver,
      onDuplicate: (failure, supersededAt) =>
        void (this.yielding ??= this.yieldToCopy(failure, supersededAt)),
    });
    this.reconciler = new MembershipReconciler({
      configured: options.peers,
      addressMove: this.addressMove,
      client,
      sharedStatus,
      membership: this.membership,
      folder,
      logger,
      jobObserver,
      move,
    });
    this.fallback = new NameFallback({
      book: names,
      nodeId,
      hosts: [options.listenHost, options.clientHost],
      logger,
      jobObserver,
      peers: () => ({ ...this.knownPeers, ...options.peers }),
      answers: async (address, signal) => peers.answers(address, { deadline: 1_000, signal }),
      handOver: async () => handOver(client, peers, 3_000, this.end.signal),
      restart: (reason) => this.restartMember(reason),
    });
    this.divergence = new DivergenceCheck({
      client,
      peers,
      logger,
      jobObserver,
      own: ownAddress(listen),
      compactions: this.compactions,
      interval: options.comparison,
      onDiverged: () => void this.leave(),
    });
  }

  /**
   * Checks everything that can be checked without the other nodes, locks the folder, and ends an etcd process
   * that an earlier run of this node has left behind. Throws EngineError or FolderError, and then leaves the
   * folder unchanged.
   */
  static async open(options: EngineOptions): Promise<Engine> {
    const { nodeId, peers, serverData, logger, guarded = false } = options;
    const problem = findPeersProblem(peers, nodeId);
    if (problem) throw new EngineError('BAD_PEERS', `${problem.key}: ${problem.problem}`);
    const programs = await findEtcd({ configured: options.etcdPath, path: options.path });
    const certificates = await readTransport(options.peerTls);
    const managed = options.requestAdmission !== undefined;
    const recorded = managed ? await NodeFolder.readRecord(join(serverData, nodeId)) : undefined;
    const names = await AddressBook.read(join(serverData, nodeId), { logger });
    const listen = await raftListenAddress({ ...options, names, peers: { ...recorded?.peers, ...peers } });
    const taken: { folder?: NodeFolder } = {};
    const plainToo = () => (options.peerTls?.fromPlainText ?? false) && !taken.folder?.record.tls;
    const transport = { ...certificates, plainToo, lookup: names.lookup };
    const client = new PeerClient(transport);
    const realPeers = async (addresses: readonly string[], clusterId: string | undefined) =>
      askPeers(client, addresses, peers, clusterId);
    const folder = await NodeFolder.open({
      serverData,
      nodeId,
      peers,
      managed,
      allowMoves: true,
      allowLoss: guarded,
      tls: options.peerTls !== undefined,
      fromPlainText: options.peerTls?.fromPlainText ?? false,
      realPeers,
    });
    taken.folder = folder;
    try {
      if (folder.hasData && folder.record.diverged && !guarded) throw diverged(nodeId, folder.path);
      const isOwnIp = listen.host === parseAddress(peers[nodeId] ?? '')?.host;
      if (folder.hasData && isOwnIp && (await isForeign(listen.host)))
        throw addressLost(folder.record, listen.host);
      // At the start, the versions of the other members are checked as well.
      chooseEtcd(programs, { data: dataOf(folder), others: [] });
      const orphans = await endOrphans(folder.path, nodeId, 10_000);
      if (orphans.length > 0)
        logger.warn({ orphans }, 'stopped an etcd process left over from an earlier run of this node');
      const difference = describeDifference(folder.record.peers, { ...folder.record.peers, ...peers });
      if (difference !== undefined) {
        if (await isRemoved(folder.record, client)) throw removed(folder.path);
        await checkAddresses({ folder, configured: peers, client, logger });
        logger.warn(
          {},
          `the configuration has new addresses (${difference}). Each one takes effect when its node starts at that address.`,
        );
      }
      const socket = await SocketAddress.open(folder.path);
      return new Engine(options, programs, folder, socket, transport, client, listen, names);
    } catch (error) {
      await folder.close();
      throw error;
    }
  }

  /** The configured peers; for a managed node, the members as it last knew them. */
  get knownPeers(): Peers {
    return this.options.requestAdmission ? this.folder.record.peers : this.options.peers;
  }

  get state(): EngineState {
    return this.current;
  }

  /** Milliseconds that the member's last start took. Undefined unless it runs. */
  get startDuration(): number | undefined {
    return this.current.name === 'running' ? this.member?.startDuration : undefined;
  }

  /** Calls the listener with each new state. Returns a function that stops this. */
  onState(listener: (state: EngineState) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /**
   * Resolves when the member takes part in the cluster, which needs no majority: see `whenServing`. The nodes
   * of a new cluster wait for each other without a time limit. After that, the engine restarts the member
   * whenever it ends, until it is removed from the cluster (state `stopped` with a failure). Throws
   * EngineError; call `close` then.
   */
  async start(guard?: DataGuard): Promise<void> {
    this.starting ??= this.begin(guard);
    await this.starting;
  }

  /**
   * Resolves unless more members contradict this member's data than share it. Once they are a majority, stops the member
   * and throws EngineError DIVERGED. Throws EtcdError.
   */
  async verifyData(): Promise<void> {
    for (; ; await sleep(10_000, undefined, { signal: this.end.signal })) {
      const comparison = await this.divergence.compareNow();
      if (comparison === 'outvoted') throw await this.leave();
      if (comparison !== 'outnumbered') return;
    }
  }

  /** Kills the member at once, or keeps it from starting. */
  async halt(failure: EngineError): Promise<void> {
    this.halted = failure;
    await this.member?.kill();
    this.enter({ name: 'stopped', failure });
  }

  /**
   * Resolves when the member has reached a majority for the first time, and answers. Throws EngineError
   * CLOSED, or the failure for which the member has stopped.
   */
  async whenServing(): Promise<MemberStatus> {
    for (;;) {
      if (this.end.signal.aborted) throw new EngineError('CLOSED', 'the node has been stopped');
      if (this.current.name === 'stopped' && this.current.failure) throw this.current.failure;
      const { member } = await this.status();
      if (member?.hasLeader) return member;
      await sleep(50);
    }
  }

  /** Takes at most 2 s, even if the member hangs. `maxAge`: see `SharedStatus.read`. */
  async status(maxAge = 0): Promise<EngineStatus> {
    const member = await this.sharedStatus.read(maxAge).catch(() => undefined);
    return { state: this.current, member };
  }

  /**
   * Ids of the members that have stopped for good because their data has diverged. Empty if this node's
   * member does not answer.
   */
  async diverged(): Promise<ReadonlySet<string>> {
    const call = { deadline: 2_000, signal: this.end.signal };
    return divergedMembers(this.client, call).catch(() => new Set<string>());
  }

  /** Kills the member's process, and starts another one. */
  restartMember(reason: string): void {
    this.member?.restart(this.flagsOf(planToResume(this.knownPeers)), reason);
  }

  /** Throws if the member does not respond within `deadline` milliseconds. */
  async syncTotals(deadline: number): Promise<SyncTotals> {
    return readSyncTotals(this.socket.file, deadline);
  }

  /** Stops the member, which first hands over leadership if it leads, and releases the folder. Idempotent. */
  async close(): Promise<void> {
    this.closing ??= this.stop();
    await this.closing;
  }

  private async begin(guard: DataGuard | undefined): Promise<void> {
    const { peers, logger, supervision, formation } = this.options;
    await this.fallback.refresh();
    // The program that is usually chosen is asked while the files are checked.
    const usual = this.programs.find(({ version }) => version === this.folder.record.etcd)?.path;
    const usualFlags = usual === undefined ? undefined : takenFlags(usual, optionalFlags);
    const plan = await this.plan(guard);
    const program = await this.choose();
    this.versionFlags = await (program === usual && usualFlags
      ? usualFlags
      : takenFlags(program, optionalFlags));
    if (this.folder.hasData) {
      const { folder, peers: client, end } = this;
      await awaitSafeStart({ folder, configured: peers, client, logger, signal: end.signal, ...formation });
      await guard?.consult(end.signal);
    }
    const member = new Member({
      compactions: this.compactions,
      // An idle member logs nothing, and it logs each lost link or leader.
      onLog: () => this.options.jobObserver?.rest?.interrupt(),
      program,
      flags: this.flagsOf(plan),
      folder: this.folder.path,
      logger,
      route: async () => this.fallback.route(async () => takenFlags(program, flagsWithoutDns)),
      isUp: (signal) => this.isUp(signal),
      isRemoved: (signal) => isRemoved(this.folder.record, this.peers, signal),
      inspect: async (exit, isFirstStart) => guard?.inspect(exit, isFirstStart),
      // Before etcd stops, it waits for running calls, even those that it can't answer.
      beforeStop: () => this.client.close(),
      ...(supervision && { timing: supervision }),
    });
    this.member = member;
    member.onState((state) => this.enter(state));
    if (this.end.signal.aborted) throw new EngineError('CLOSED', 'the node was stopped during startup');
    if (this.halted) throw this.halted;
    await member.start().catch((error: unknown) => {
      throw this.halted ?? error;
    });
    this.fallback.start();
    this.addressMove.start();
    member.onState(({ name }) => name === 'restarting' && this.addressMove.wake());
    this.reconciler.start();
    this.maintenance.start();
    this.divergence.start();
  }

  /** Stops serving data that has diverged, now and after a restart. */
  private async leave(): Promise<EngineError> {
    const failure = diverged(this.options.nodeId, this.folder.path);
    if (!this.options.guarded) this.options.logger.error({}, failure.message);
    await this.folder.markDiverged().catch((error: unknown) => {
      this.options.logger.error(
        { err: error },
        "could not record in the data folder that this node's data has diverged",
      );
    });
    const { memberId } = this.folder.record;
    const call = { deadline: 3_000, signal: this.end.signal };
    if (memberId !== undefined) {
      await noteDiverged(this.client, memberId, call).catch((error: unknown) => {
        this.options.logger.warn(
          { err: error },
          "could not tell the other nodes that this node's data has diverged",
        );
      });
    }
    await this.member?.close();
    this.enter({ name: 'stopped', failure });
    return failure;
  }

  /** Ends the member, because another copy of its folder has precedence. */
  private async yieldToCopy(failure: EngineError, supersededAt: string | undefined): Promise<void> {
    await Promise.all([this.member?.kill(), this.addressMove.close(), this.reconciler.close()]);
    await this.folder.noteMove({ supersededAt }).catch((err: unknown) => {
      this.options.logger.error({ err }, 'could not mark this data folder as an old copy');
    });
    this.enter({ name: 'stopped', failure });
  }

  private flagsOf(plan: StartPlan): string[] {
    const { nodeId, peers, peerTls, tuning } = this.options;
    const { tls, tlsHere } = this.folder.record;
    const identity = { nodeId, listen: this.listen, address: peers[nodeId] ?? '', peerTls };
    const flags = memberFlags({ ...identity, plainText: !tls && !tlsHere }, plan, tuning);
    return [...flags, ...this.versionFlags];
  }

  /** Called by `TlsMove`. */
  private async listenWithTls(): Promise<void> {
    await handOver(this.client, this.peers, 3_000, this.end.signal);
    this.restartMember('switching to TLS');
  }

  /** Path of the etcd program to run. */
  private async choose(): Promise<string> {
    const { nodeId, logger } = this.options;
    const peers = this.knownPeers;
    const call = { deadline: 1_000, signal: this.end.signal };
    const others = Object.entries(peers).filter(([id]) => id !== nodeId);
    const answers = await Promise.all(others.map(([, address]) => this.peers.versions(address, call)));
    const versions = answers.filter((answer) => answer !== undefined);
    const { program, warning } = chooseEtcd(this.programs, {
      data: dataOf(this.folder),
      others: versions.map(({ etcdserver }) => etcdserver),
      cluster: versions.map(({ etcdcluster }) => etcdcluster).find((version) => version !== 'not_decided'),
    });
    if (warning !== undefined) logger.warn({}, warning);
    return program.path;
  }

  private async plan(guard: DataGuard | undefined): Promise<StartPlan> {
    const { nodeId, logger, formation, requestAdmission } = this.options;
    const rejoin = await guard?.prepare(this.end.signal);
    if (rejoin) return this.followScheme(rejoin);
    const peers = this.knownPeers;
    if (this.folder.hasData) {
      if (await isRemoved(this.folder.record, this.peers, this.end.signal))
        throw (await guard?.explainRemoval()) ?? removed(this.folder.path);
      const { record, path } = this.folder;
      const { signal } = this.end;
      await refuseEarlierCluster(path, { record, client: this.peers, signal, ...formation });
      return planToResume(peers);
    }
    this.enter({ name: 'forming' });
    const { transport, listen, peers: client } = this;
    try {
      const { signal } = this.end;
      const { folder } = this;
      const { origin } = folder.record;
      if (requestAdmission && origin?.command === 'join') {
        // A node whose etcd does not suit the cluster must not become a member.
        await this.choose();
        return await planToJoin({
          folder,
          client,
          signal,
          admit: async () => requestAdmission(origin.nodes, signal),
        });
      }
      const options = { nodeId, peers, listen, transport, client, logger, signal, ...formation };
      const plan = await planToBegin(options);
      // etcd derives its ids from the token, and this node may have founded another cluster at the same address.
      if (origin?.command === 'init') return { ...plan, token: `holdfast-${randomUUID()}` };
      return await this.followScheme(plan);
    } catch (error) {
      this.enter({ name: 'stopped', ...(error instanceof EngineError && { failure: error }) });
      throw error;
    }
  }

  /** While a cluster changes to TLS, a new member listens as the cluster expects it to. */
  private async followScheme(plan: StartPlan): Promise<StartPlan> {
    const { nodeId, peerTls } = this.options;
    const [, , urls = []] = plan.members.find(([id]) => id === nodeId) ?? [];
    if (peerTls?.fromPlainText) await this.folder.noteTls({ tlsHere: !urls.some(isPlain) });
    return plan;
  }

  private async stop(): Promise<void> {
    this.end.abort();
    await this.fallback.stop();
    const jobs = [this.addressMove, this.reconciler, this.maintenance, this.divergence];
    await Promise.all(jobs.map(async (job) => job.close()));
    await this.yielding;
    await this.member?.close();
    await this.starting?.catch(() => undefined);
    await this.member?.close();
    await this.fallback.close();
    this.client.close();
    await this.socket.close();
    await this.folder.close();
  }

  /**
   * Asks on the address where the member listens, because its public address may not be reachable from this
   * machine.
   */
  private async isUp(signal: AbortSignal): Promise<boolean> {
    return this.peers.answers(ownAddress(this.listen), { deadline: 1_000, signal, anyHost: true });
  }

  private enter(state: EngineState): void {
    this.current = state;
    this.sharedStatus.forget();
    this.options.jobObserver?.rest?.interrupt();
    for (const listener of this.listeners) listener(state);
  }
}

function diverged(nodeId: string, folder: string): EngineError {
  const message =
    `the data of ${nodeId} in ${folder} differs from the other nodes' data, so it will not be served. ` +
    `Check this machine's disk and memory, replace the member ${nodeId} from another node, and then start this node with an empty folder.`;
  return new EngineError('DIVERGED', message);
}

function dataOf({ hasData, record }: NodeFolder): { readonly by: string | undefined } | undefined {
  // A node that is being repaired goes on with the version that it has run.
  return hasData || record.etcd !== undefined ? { by: record.etcd } : undefined;
}

/** The members according to the nodes that answer. Undefined if these disagree. */
async function askPeers(
  client: PeerClient,
  addresses: readonly string[],
  configured: Peers,
  clusterId: string | undefined,
): Promise<Peers | undefined> {
  const views = await Promise.all(addresses.map((address) => client.cluster(address, { deadline: 2_000 })));
  const [first, ...rest] = views
    .filter((view) => view !== undefined)
    .filter((view) => isOf(view, clusterId))
    .map(({ members }) => peersOf(members, configured));
  const same = (other: Peers) => JSON.stringify(sorted(other)) === JSON.stringify(sorted(first ?? {}));
  return rest.every(same) ? first : undefined;
}

function sorted(peers: Peers): unknown {
  return Object.entries(peers).sort();
}

async function readTransport(tls: PeerTls | undefined): Promise<PeerTransport> {
  try {
    return await openTransport(tls);
  } catch (cause) {
    const message = `the certificates for the Raft port cannot be read: ${errorMessage(cause)}`;
    throw new EngineError('START_FAILED', message, { cause });
  }
}
