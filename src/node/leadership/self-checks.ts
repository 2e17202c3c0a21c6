import { performance } from 'node:perf_hooks';
import { quorumRead } from '../../cluster/etcd-client/quorum-read.js';
import type { SyncTotals } from '../../cluster/etcd-client/sync-totals.js';
import { deleteKey } from '../../cluster/etcd-client/txn-operations.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { sameMoment, type MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import { TimedWork } from './timed-work.js';
import { VitalsWindow, mapChecks, type Vitals } from './vitals.js';

/** Milliseconds for one request to the member. */
const deadline = 3_000;
/** A follower checks on the leader's node if a read takes this many milliseconds, and this many round trips. */
const slowRead = { time: 100, roundTrips: 3 };
/** Rounds between reads of the member's sync times while nothing seems wrong. */
const syncRounds = 3;
/** A leader makes a trial commit once its log was synced this often, so that trials are a small part of all writes. */
const syncsPerTrial = 8;
/** It goes through Raft like any write, and fills several packets. The key does not exist, so it changes nothing. */
const trialCommit = { success: [deleteKey('trial/'.padEnd(4_096, '.'))] };
/** A node that works this hard is busy and not broken: its shares of one processor and of its event loop's time. */
const busy = { processor: 0.1, loop: 0.5 };
/** Bytes committed per millisecond, from which a queue explains slow commits. */
const flow = 50;

export type SelfChecksDependencies = {
  readonly engine: Pick<
    Engine,
    'client' | 'sharedStatus' | 'syncTotals' | 'folder' | 'state' | 'maintenance'
  >;
  /** The node reaches a majority. */
  readonly isServing: () => boolean;
  /** Whether one of the store's requests is overdue. */
  readonly isStoreWaiting: () => boolean;
  /** As `EtcdStore.isPrompt`. */
  readonly isStorePrompt: () => boolean;
  readonly healthyNodes: () => number;
  /** Milliseconds to the most distant node. */
  readonly roundTrip: () => number;
  readonly isResting: () => boolean;
};

/** Takes a node's `Vitals`. */
export class SelfChecks {
  readonly window = new VitalsWindow();
  /** The last status of the member's current process. It stays while that process hangs. */
  member: MemberStatus | undefined;
  /** Whether requests that need the leader were slow in the last round, and neither distance nor load explains it. */
  isHeldUp = false;
  private readonly work: Record<'files' | 'member' | 'read' | 'commit' | 'totals', TimedWork>;
  /** The last known leader when the last round began. */
  private leaderId = '';
  private engineState: Engine['state'];
  private totals: SyncTotals = { count: 0, milliseconds: 0 };
  /** Milliseconds: the mean of the most recent syncs. */
  private syncTime = 0;
  private syncsSinceTrial = 0;
  private rounds = 0;
  private written = 0;
  private healthyNodes = 0;
  private last = { ...usageNow(), applied: 0 };

  constructor(private readonly dependencies: SelfChecksDependencies) {
    const { client, folder, state } = dependencies.engine;
    this.engineState = state;
    const timed = (work: () => Promise<unknown>): TimedWork => new TimedWork(work, () => performance.now());
    this.work = {
      // Files and sockets share one limit, so this also shows whether the node can accept a connection.
      files: timed(async () => folder.verify()),
      member: timed(async () => this.readMember(sameMoment)),
      read: timed(async () => quorumRead(client, { deadline })),
      commit: timed(async () => client.txn(trialCommit, { deadline })),
      totals: timed(async () => this.readSyncs()),
    };
  }

  /** The system's error code, if the node can't use its files. */
  get fileError(): string | undefined {
    return (this.work.files.error as NodeJS.ErrnoException | undefined)?.code;
  }

  /** Updates `member`. Takes `maxAge` and throws like `SharedStatus.read`. */
  async readMember(maxAge = 0): Promise<MemberStatus> {
    this.member = await this.dependencies.engine.sharedStatus.read(maxAge);
    return this.member;
  }

  /** Call this for the writes of all nodes. */
  noteWritten(bytes: number): void {
    this.written += bytes;
  }

  /** Collects the last round's times, and begins the next round. `lag`: milliseconds by which this call is late. */
  round(lag: number, isUnfit: boolean): void {
    const { engine, isServing, isResting, isStoreWaiting, isStorePrompt, roundTrip } = this.dependencies;
    const { files, member, read, commit, totals } = this.work;
    const measured = {
      sync: this.syncTime,
      files: this.fileError === undefined ? files.time : Infinity,
      process: lag,
      member: member.time,
      read: read.time,
      commit: commit.time,
    };
    const isFlowing = this.written >= flow * (performance.now() - this.last.time);
    this.written = 0;
    this.window.add(measured, this.unexplained(measured, isFlowing), this.leaderId);
    const isReadSlow = measured.read >= Math.max(slowRead.time, slowRead.roundTrips * roundTrip());
    this.isHeldUp = !isFlowing && (isStoreWaiting() || isReadSlow);
    this.rounds += 1;
    files.begin();
    const isRunning = engine.state.name === 'running' && !engine.maintenance.defragmenting;
    // A restart can fit between two rounds, and the new process doesn't respond until it has reached a majority.
    if (!isRunning || engine.state !== this.engineState) this.member = undefined;
    this.engineState = engine.state;
    const isVoting =
      this.member?.hasLeader === true && !this.member.learner && this.member.alarms.length === 0;
    if (!isVoting) this.syncTime = 0;
    this.noteLeader();
    const isInDoubt = isUnfit || this.window.isInDoubt;
    const wanted = [
      [member, isRunning],
      [this.work.read, isVoting && !isResting() && (isInDoubt || !isStorePrompt())],
      // A trial also makes all members sync, so that their times are current in an idle cluster.
      [
        this.work.commit,
        isVoting && (this.isTrialDue() || (isInDoubt && (isServing() || this.member?.leads))),
      ],
      [totals, isVoting && (isInDoubt || (!isResting() && this.rounds % syncRounds === 0))],
    ] as const;
    for (const [work, isWanted] of wanted) {
      if (isWanted) work.begin();
      else work.reset();
    }
  }

  /** A request that went to the former leader can hang until its deadline, so the next ones don't wait for it. */
  private noteLeader(): void {
    const leaderId = this.member?.leaderId;
    if (leaderId === undefined || leaderId === this.leaderId) return;
    this.leaderId = leaderId;
    this.work.read = this.work.read.fresh();
    this.work.commit = this.work.commit.fresh();
  }

  private unexplained(measured: Vitals, isFlowing: boolean): Vitals {
    const { last, member } = this;
    this.last = { ...usageNow(), applied: member?.appliedIndex ?? 0 };
    const elapsed = this.last.time - last.time;
    const isBusy =
      this.last.processor - last.processor >= busy.processor * elapsed &&
      this.last.loop - last.loop >= busy.loop * elapsed;
    const advances = this.last.applied > last.applied;
    // A follower that is cut off or catching up is out of service anyway.
    const isOut = !member?.leads && !this.dependencies.isServing();
    const excused = {
      sync: false,
      files: isBusy && this.fileError === undefined,
      process: isBusy,
      member: !member || (isBusy && (advances || (measured.member ?? 0) < elapsed / 2)),
      read: isOut || isFlowing || (isBusy && (advances || !member?.leads)),
      commit: isOut || isFlowing,
    };
    return mapChecks((check) => (excused[check] ? 0 : (measured[check] ?? 0)));
  }

  /** A leader does not see the writes that are stuck on their way to it, so it also makes a trial when a node drops out. */
  private isTrialDue(): boolean {
    const { healthyNodes, isStoreWaiting } = this.dependencies;
    const before = this.healthyNodes;
    this.healthyNodes = healthyNodes();
    const isDue = this.syncsSinceTrial >= syncsPerTrial || this.healthyNodes < before || isStoreWaiting();
    if (isDue) this.syncsSinceTrial = 0;
    return isDue && this.member?.leads === true;
  }

  private async readSyncs(): Promise<void> {
    const before = this.totals;
    const totals = await this.dependencies.engine.syncTotals(deadline);
    this.totals = totals;
    const count = totals.count - before.count;
    if (count <= 0) return;
    this.syncTime = (totals.milliseconds - before.milliseconds) / count;
    this.syncsSinceTrial += count;
  }
}

/** Milliseconds since this process began: in all, on a processor, and with work in the event loop. */
function usageNow(): { time: number; processor: number; loop: number } {
  const { user, system } = process.cpuUsage();
  const loop = performance.eventLoopUtilization().active;
  return { time: performance.now(), processor: (user + system) / 1_000, loop };
}
