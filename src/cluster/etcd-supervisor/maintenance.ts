import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { AlarmRequest_AlarmAction, AlarmType } from '../etcd-client/api/etcdserverpb/rpc_pb.js';
import type { EtcdClient } from '../etcd-client/etcd-client.js';
import { EtcdError } from '../etcd-client/etcd-error.js';
import type { Compactions } from './compactions.js';
import { DefragmentationLock } from './defragmentation-lock.js';
import type { EngineLogger } from './engine-logger.js';
import { HistoryHolds } from './history-holds.js';
import { handOver } from './leadership.js';
import { memberStatus, type MemberStatus, type SharedStatus } from './member-status.js';
import { addressOf, type PeerClient } from './peer-client.js';
import {
  defragmentationPays,
  hasRoomToDelete,
  isRelieved,
  isTight,
  reserveUsed,
  spaceStatus,
  type SpaceStatus,
} from './space.js';

/** All in milliseconds. */
export type MaintenanceTiming = {
  /** Between checks of the member. */
  readonly poll: number;
  /** Minimum time between compactions. */
  readonly compaction: number;
  /** Length of history that a compaction keeps. Readers that were away for longer must read the whole store again. */
  readonly history: number;
  /** Length of history that a compaction keeps however much was written in that time. */
  readonly busyHistory: number;
  /** Length of history that is kept when space is short. Compactions have no pause then. */
  readonly tightHistory: number;
  /** How long a backup or an export may keep a full cluster from freeing space. */
  readonly holdWhileFull: number;
  /** Minimum time between defragmentations, unless space is short. */
  readonly defragmentation: number;
  /** After this time, a defragmentation runs even if it frees little space. */
  readonly longTime: number;
  /**
   * Maximum duration of a defragmentation. An interrupted one keeps other members from defragmenting for this
   * long.
   */
  readonly longestDefragmentation: number;
};

const defaultMaintenanceTiming: MaintenanceTiming = {
  poll: 2_000,
  compaction: 30_000,
  history: 120_000,
  busyHistory: 30_000,
  tightHistory: 10_000,
  holdWhileFull: 3_600_000,
  defragmentation: 60_000,
  longTime: 24 * 3_600_000,
  longestDefragmentation: 600_000,
};

export type MaintenanceOptions = {
  readonly client: EtcdClient;
  readonly sharedStatus?: Pick<SharedStatus, 'read'>;
  readonly peers: PeerClient;
  readonly compactions: Compactions;
  /** Makes the result of a defragmentation durable. */
  readonly syncRenames: () => Promise<void>;
  readonly nodeId: string;
  readonly quotaBytes: number;
  readonly logger: EngineLogger;
  readonly jobObserver?: JobObserver | undefined;
  readonly timing?: Partial<MaintenanceTiming>;
};

/** Part of the quota that may be written before the member is checked early. */
const unseen = 0.01;
/** A compaction does not wait once this part of the database's size was written, and as much again is about to follow. */
const muchWritten = 0.1;
/** Milliseconds for which the current rate of writing is assumed to go on. */
const outlook = 60_000;
/** Unless much was written, the time between compactions grows by its minimum for each so many bytes, up to this multiple. */
const spacing = { bytes: 4 * 1_024 * 1_024, most: 6 };
/** History ends early where it has this many bytes of keys and values. etcd needs several times as much memory for them. */
const historyBytes = 16 * 1_024 * 1_024;
/** Minimum number of milliseconds between checks. */
const shortestPause = 100;
/** Bytes that a slow defragmentation handles per millisecond. Used to estimate when the next member may begin. */
const slowRate = 50_000;
const callDeadline = 5_000;

/**
 * Keeps a member within its quota while it runs. It compacts history, returns free pages to the disk, and
 * clears the alarm with which the cluster refuses writes once there is space again.
 */
export class Maintenance {
  private current: SpaceStatus | undefined;
  private busy = false;
  private readonly listeners = new Set<(space: SpaceStatus) => void>();
  private readonly timing: MaintenanceTiming;
  private readonly lock: DefragmentationLock;
  private readonly holds: HistoryHolds;
  /** Bytes written since the last check. */
  private written = 0;
  private writtenInTotal = 0;
  private writtenAtCompaction = 0;

  /** Revisions with the times at which they were seen and `writtenInTotal` then, oldest first. */
  private history: { readonly revision: number; readonly at: number; readonly written: number }[] = [];
  private compacted = 0;
  /** The last revision at which the member was seen with room for messages. */
  private lastWithRoom = 0;
  private lastCompaction = -Infinity;
  private lastDefragmentation = { ended: performance.now(), took: 0, revision: 0 };
  /** Number of defragmentations at the last revision, without a write in between. */
  private repeated = 0;
  private alarmedSince: number | undefined;
  private corrupt = false;
  private request: ((failure?: unknown) => void) | undefined;
  private readonly job: Job;

  constructor(private readonly options: MaintenanceOptions) {
    this.timing = { ...defaultMaintenanceTiming, ...options.timing };
    const { longestDefragmentation } = this.timing;
    this.holds = new HistoryHolds(options.client);
    this.lock = new DefragmentationLock(options.client, options.nodeId, longestDefragmentation);
    const cooldown = Math.min(shortestPause, this.timing.poll);
    this.job = new Job({
      name: 'etcd_maintenance',
      observer: options.jobObserver,
      rest: options.jobObserver?.rest,
      firstDelay: 0,
      interval: cooldown + this.timing.poll,
      cooldown,
      run: async () => this.look(),
      // Maintenance needs a leader and a member that answers.
      onError: (err) => options.logger.debug({ err }, 'database maintenance could not continue'),
    });
  }

  /** Undefined until the member has answered. */
  get space(): SpaceStatus | undefined {
    return this.current;
  }

  /** The share of the reserve that is used. It counts what was written since the last check, because a flood is faster. */
  get reserveUsed(): number {
    const { current, written } = this;
    return current ? reserveUsed({ ...current, sizeBytes: current.sizeBytes + written }) : 0;
  }

  /** Whether a defragmentation is running. The member does not answer during it. */
  get defragmenting(): boolean {
    return this.busy;
  }

  /** Calls the listener when the level changes. Returns a function that stops this. */
  onLevel(listener: (space: SpaceStatus) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Reports bytes written through any node, because writes can fill the database between checks. */
  noteWritten(bytes: number): void {
    this.written += bytes;
    this.writtenInTotal += bytes;
    if (this.written >= unseen * this.options.quotaBytes) this.job.wake();
  }

  /** Defragments at the member's next turn, even if that frees no space. `onEnd` is called once, after that attempt. */
  requestDefragmentation(onEnd: (failure?: unknown) => void): void {
    this.request = onEnd;
  }

  start(): void {
    this.job.start();
  }

  /** Idempotent. A running defragmentation continues, and the member completes it before it stops. */
  async close(): Promise<void> {
    await this.job.close();
  }

  private async look(): Promise<void> {
    this.written = 0;
    const { jobObserver, sharedStatus } = this.options;
    let status = await (jobObserver?.rest?.isOn && sharedStatus ? sharedStatus.read() : this.status());
    let space = this.learn(status);
    this.remember(status.revision);
    this.tellCorruption(status);
    if (!status.hasLeader || status.learner) return;
    if (status.leads) await this.compactIfDue(space);
    this.alarmedSince = status.alarms.some(isNoSpace) ? (this.alarmedSince ?? performance.now()) : undefined;
    if (this.isDefragmentationDue(space) && (await this.isMyTurn(status))) {
      await this.defragment(status.revision, space.level === 'full');
      status = await this.status();
      space = this.learn(status);
    }
    if (this.alarmedSince !== undefined) await this.settleAlarms(status, space);
  }

  /** Only reports the alarm. An operator must decide which data is correct. */
  private tellCorruption({ alarms }: MemberStatus): void {
    const raised = alarms.some(({ type }) => type === 'CORRUPT');
    if (raised && !this.corrupt) {
      this.options.logger.error(
        { alarms },
        'etcd has stopped accepting writes because its members have different data. ' +
          'Replace the node whose data differs, then clear the alarm (docs/admin/failures.md).',
      );
    }
    this.corrupt = raised;
  }

  private async status(): Promise<MemberStatus> {
    return memberStatus(this.options.client, this.call());
  }

  private learn(status: MemberStatus): SpaceStatus {
    const before = this.current?.level ?? 'ok';
    const space = spaceStatus(status, this.options.quotaBytes, before);
    this.current = space;
    if (space.level !== 'full') this.lastWithRoom = status.revision;
    if (before !== space.level) {
      this.options.logger.debug({ space }, "the database's space level has changed");
      for (const listener of this.listeners) listener(space);
    }
    return space;
  }

  private remember(revision: number): void {
    const now = performance.now();
    this.history.push({ revision, at: now, written: this.writtenInTotal });
    const kept = this.timing.history + 2 * this.timing.poll;
    // The newest of the older ones stays, because checks can be further apart than that.
    this.history = this.history.filter((_, i, all) => now - (all[i + 1]?.at ?? now) <= kept);
  }

  /** Bytes per millisecond between the last two checks. */
  private get writeRate(): number {
    const [before, last] = this.history.slice(-2);
    return before && last ? (last.written - before.written) / Math.max(1, last.at - before.at) : 0;
  }

  /** Only the leader's node compacts, for the whole cluster. */
  private async compactIfDue(space: SpaceStatus): Promise<void> {
    const now = performance.now();
    const tight = isTight(space);
    const keep = tight ? this.timing.tightHistory : this.timing.history;
    const isOld = ({ at, written }: (typeof this.history)[number]) =>
      now - at >= keep ||
      (now - at >= this.timing.busyHistory && this.writtenInTotal - written >= historyBytes);
    const old = this.history.findLast(isOld)?.revision;
    if (old === undefined || old <= this.compacted) return;
    const { running, rested } = this.options.compactions;
    // etcd would queue it, and visit all keys once for each in the queue.
    if (running) return;
    const multiple = Math.min(space.inUseBytes / spacing.bytes, spacing.most);
    const hasWaited = rested && now - this.lastCompaction >= multiple * this.timing.compaction;
    const growth = Math.min(this.writtenInTotal - this.writtenAtCompaction, this.writeRate * outlook);
    const pays = hasWaited || growth >= muchWritten * space.inUseBytes;
    if (!tight && (!pays || now - this.lastCompaction < this.timing.compaction)) return;
    const held = await this.oldestHeld(space);
    const target = Math.min(old, held);
    this.lastCompaction = now;
    if (target <= this.compacted) return;
    try {
      await this.options.client.compact({ revision: BigInt(target) }, this.call());
    } catch (error) {
      // Another node that led the cluster has compacted this revision already.
      if (!(error instanceof EtcdError && error.code === 'COMPACTED')) throw error;
    }
    this.compacted = target;
    this.writtenAtCompaction = this.writtenInTotal;
  }

  /**
   * A backup must not be the reason why messages are refused, so a hold ends when the cluster becomes full.
   * One that began in a full cluster counts, as long as people can still delete.
   */
  private async oldestHeld(space: SpaceStatus): Promise<number> {
    if (space.level !== 'full') return this.holds.oldest(this.call());
    if (!hasRoomToDelete(space)) return Infinity;
    const { holdWhileFull } = this.timing;
    return this.holds.oldest(
      this.call(),
      (revision, age) => revision > this.lastWithRoom && age < holdWhileFull,
    );
  }

  private isDefragmentationDue(space: SpaceStatus): boolean {
    const { ended, took } = this.lastDefragmentation;
    const since = performance.now() - ended;
    const full = space.level === 'full';
    if (since < Math.max(5 * took, full ? 0 : this.timing.defragmentation)) return false;
    if (this.request) return true;
    return defragmentationPays(space, since, this.timing.longTime) || (full && this.mayHaveFreed(since));
  }

  /**
   * Whether a compaction may have freed space since the last defragmentation. If nothing is written after a
   * compaction, for example because the database is full, etcd does not count the pages that it has freed. A
   * compaction can also end after the last defragmentation. So this tries again at the same revision, each
   * time after twice the time.
   */
  private mayHaveFreed(sinceLast: number): boolean {
    const { tightHistory, poll, defragmentation } = this.timing;
    const revision = this.history.at(-1)?.revision ?? 0;
    const since = this.history.find((seen) => seen.revision === revision)?.at ?? Infinity;
    if (performance.now() - since <= tightHistory + 2 * poll) return false;
    if (revision > this.lastDefragmentation.revision) return true;
    return sinceLast >= backOffDelay(this.repeated, { first: defragmentation, longest: Infinity });
  }

  private async defragment(revision: number, urgent: boolean): Promise<void> {
    const { client, peers, logger } = this.options;
    const { signal } = this.job;
    let onEnd: typeof this.request;
    try {
      // A leader that does not answer stops the whole cluster.
      const follows = await handOver(client, peers, 3_000, signal);
      if (!follows && !urgent && !(await this.isAlone())) return;
      this.busy = true;
      [onEnd, this.request] = [this.request, undefined];
      const began = performance.now();
      await client.defragment({ deadline: this.timing.longestDefragmentation, signal });
      // Before the next member's turn, and before deleted data counts as erased.
      await this.options.syncRenames();
      const ended = performance.now();
      this.repeated = revision === this.lastDefragmentation.revision ? this.repeated + 1 : 0;
      this.lastDefragmentation = { ended, took: ended - began, revision };
      logger.info({ milliseconds: Math.round(ended - began) }, 'the database was defragmented');
      onEnd?.();
    } catch (error) {
      onEnd?.(error);
      throw error;
    } finally {
      this.busy = false;
      await this.lock.release(signal);
    }
  }

  /**
   * Lets one member defragment at a time. While the cluster refuses writes, the lock can't be written either.
   * Each member then waits for as long as the members before it may need. If two defragmentations overlap all
   * the same, reads through both members wait.
   */
  private async isMyTurn({ memberId, inUseBytes }: MemberStatus): Promise<boolean> {
    if (this.alarmedSince === undefined) return this.lock.tryAcquire(this.job.signal);
    const voters = await this.voters();
    const turn = Math.max(this.timing.poll, inUseBytes / slowRate);
    return performance.now() - this.alarmedSince >= voters.sort().indexOf(memberId) * turn;
  }

  private async isAlone(): Promise<boolean> {
    return (await this.voters()).length === 1;
  }

  private async voters(): Promise<string[]> {
    const { members } = await this.options.client.memberList({}, this.call());
    return members.filter(({ isLearner }) => !isLearner).map(({ ID }) => ID.toString(16));
  }

  /**
   * Each node clears its own member's alarm once that member has space. Members without space raise theirs,
   * so the cluster only accepts writes once all have space. The leader's node clears the alarms of members
   * that were removed or are down.
   */
  private async settleAlarms(status: MemberStatus, space: SpaceStatus): Promise<void> {
    const raised = status.alarms.filter(isNoSpace).map(({ memberId }) => memberId);
    const { DEACTIVATE, ACTIVATE } = AlarmRequest_AlarmAction;
    if (!isRelieved(space)) {
      if (!raised.includes(status.memberId)) await this.setAlarm(ACTIVATE, status.memberId);
      return;
    }
    for (const memberId of raised) {
      const mine = memberId === status.memberId;
      if (mine || (status.leads && (await this.isGone(memberId)))) await this.setAlarm(DEACTIVATE, memberId);
    }
    this.learn(await this.status());
  }

  private async setAlarm(action: AlarmRequest_AlarmAction, memberId: string): Promise<void> {
    const request = { action, alarm: AlarmType.NOSPACE, memberID: BigInt(`0x${memberId}`) };
    await this.options.client.alarm(request, this.call());
  }

  private async isGone(memberId: string): Promise<boolean> {
    const { client, peers } = this.options;
    const { members } = await client.memberList({}, this.call());
    const member = members.find(({ ID }) => ID.toString(16) === memberId);
    return !member || !(await peers.answers(addressOf(member.peerURLs), { deadline: 2_000 }));
  }

  private call() {
    return { deadline: callDeadline, signal: this.job.signal };
  }
}

function isNoSpace({ type }: { readonly type: string }): boolean {
  return type === 'NOSPACE';
}
