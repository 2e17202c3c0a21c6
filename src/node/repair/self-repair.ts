// A node's repair goes through these states, which `repair.json` records:
//
//     intact → damaged (waits for a learner) → rejoining (copies the data) → intact
//
// Damage that is found while the member runs ends the server, and `serve` opens a new one, which takes it from there.
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { removeIndexes } from '../../adapters/search-index/index-files.js';
import type { DataGuard } from '../../cluster/etcd-supervisor/data-guard.js';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { StartPlan } from '../../cluster/etcd-supervisor/formation.js';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import type { MemberExit } from '../../cluster/etcd-supervisor/member-process.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { DamagedNode } from '../../cluster/etcd-supervisor/peer-client.js';
import type { Peers } from '../../cluster/etcd-supervisor/peers.js';
import {
  readRepairRecord,
  writeRepairRecord,
  type Damage,
  type RepairRecord,
} from '../../cluster/repair/repair-record.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { checkMemberFiles, type FileCheck } from '../../storage/etcd-files/file-check.js';
import { snapshotsFolder } from '../../config/backup-config.js';
import type { Condition } from '../conditions/conditions.js';
import type { StoredCluster } from '../survivor/stored-cluster.js';
import { askOtherMembers, awaitRepair } from './await-repair.js';
import { crashDamage, isCrash, isEarlyJoin, isOvertakenJoin } from './crash-damage.js';
import { isFormerMember } from './former-member.js';
import * as conditions from './repair-conditions.js';
import * as files from './repair-files.js';
import { clusterOf } from './witness-record.js';
import type { Witnesses } from './witnesses.js';

/** A node repairs itself at most this often within this many milliseconds. */
const repairLimit = { count: 3, within: 86_400_000 };
/** Milliseconds within which a second crash counts as a repetition. */
const crashMemory = 60_000;
/** Verdicts that leave the files as they are. Without a majority to repair the node, its next run checks them again. */
const provisional: readonly Damage['kind'][] = ['missing', 'crash', 'requested'];
const thisRun = randomUUID();

export type SelfRepairDependencies = {
  readonly engine: Engine;
  readonly configured: Peers;
  readonly witnesses: Witnesses;
  readonly member: () => MemberStatus | undefined;
  /** Lets the node call the others, and accept their calls, before its member serves. */
  readonly adopt: (cluster: StoredCluster) => void;
  /** Ends the server in good order. */
  readonly fail: (failure: EngineError) => void;
  /** Called when the conditions have changed. */
  readonly onChange: () => void;
  readonly logger: Logger;
  readonly jobObserver: JobObserver | undefined;
};

/** Keeps this node's member from running on damaged data, and gets the node a new member. */
export class SelfRepair implements DataGuard {
  private record: RepairRecord = { repairs: [] };
  private checked: FileCheck | undefined;
  private missing: conditions.MissingNodes | undefined;
  private waiting: string | undefined;
  private hasConflicts = false;
  private lastCrash = -Infinity;
  private writing: Promise<void> = Promise.resolve();
  private readonly job: Job;

  constructor(private readonly dependencies: SelfRepairDependencies) {
    this.job = new Job({
      name: 'self_repair',
      observer: dependencies.jobObserver,
      interval: 1_000,
      rest: dependencies.jobObserver?.rest,
      run: async () => this.run(),
      onError: (err, failures) =>
        dependencies.logger[failures === 1 ? 'error' : 'debug'](
          { err },
          "this node's repair cannot continue",
        ),
    });
  }

  get conditions(): Condition[] {
    const { engine, witnesses } = this.dependencies;
    const { nodeId } = engine.folder.record;
    const { damage, rejoining } = this.record;
    const repaired = recent(this.record.repairs).at(-1);
    const { disputedBy } = engine.divergence;
    return [
      ...(damage ? conditions.damageConditions(this.describe(), this.waiting) : []),
      this.missing && conditions.repairBlocked(nodeId, this.missing),
      this.hasConflicts && conditions.dataConflict(nodeId),
      !damage && rejoining && conditions.nodeRepairing(nodeId),
      !damage && !rejoining && repaired !== undefined && conditions.nodeRepaired(nodeId, repaired),
      !damage && disputedBy.length > 0 && conditions.dataDisputed(nodeId, disputedBy),
      witnesses.lateWitness !== undefined &&
        conditions.nodeRolledBack(nodeId, witnesses.lateWitness, witnesses.hadRecord),
    ].filter((condition) => typeof condition === 'object');
  }

  async prepare(signal: AbortSignal): Promise<StartPlan | undefined> {
    const { engine, witnesses, adopt } = this.dependencies;
    const { folder } = engine;
    this.record = await readRepairRecord(folder.path);
    const { contacts, own } = await witnesses.load();
    witnesses.isPreparing = folder.hasData;
    if (contacts && contacts.clusterId === folder.record.clusterId) adopt(clusterOf(contacts));
    await this.takeRequest();
    const { damage: stored, run, accepted } = this.record;
    const isOpen = stored && provisional.includes(stored.kind) && !accepted && run !== thisRun;
    if (isOpen && (await askOtherMembers(folder.record, engine.peers, signal)).missing)
      await this.note({ damage: undefined });
    if (!this.record.damage && (await isFormerMember(engine, signal))) await this.discardMember();
    const damage = this.record.damage ? undefined : await this.findDamage(own);
    if (damage) await this.noteDamage(damage);
    const mustJoin = this.record.damage ?? (this.record.rejoining && !folder.hasData);
    if (!mustJoin) return undefined;
    witnesses.isPreparing = false;
    return this.rejoin(signal);
  }

  async consult(signal: AbortSignal): Promise<void> {
    const { checked } = this;
    if (checked && !checked.damage)
      await this.dependencies.witnesses.consult(checked.log, checked.appliedIndex, signal);
  }

  async inspect(exit: MemberExit, isFirstStart: boolean): Promise<EngineError | undefined> {
    const { folder } = this.dependencies.engine;
    if (this.record.rejoining && isEarlyJoin(exit)) return new EngineError('DAMAGED', exit.reason);
    if (isFirstStart && folder.record.origin?.command === 'join' && isOvertakenJoin(exit))
      return new EngineError('MEMBERS_CHANGED', "the cluster's members changed while this node was joining");
    if (await isFormerMember(this.dependencies.engine))
      return new EngineError('MEMBERS_CHANGED', 'etcd has started as the member that was replaced');
    const hasCrashed = isCrash(exit);
    if (isFirstStart && !folder.hasData) {
      const damage = this.record.rejoining && hasCrashed ? crashDamage(exit, false) : undefined;
      return damage && this.noteDamage(damage);
    }
    const isRepeated = isFirstStart || performance.now() - this.lastCrash < crashMemory;
    if (hasCrashed) this.lastCrash = performance.now();
    const checked = await checkMemberFiles(join(folder.path, etcdFolder), hasCrashed ? 'thorough' : 'quick');
    const damage = checked.damage ?? (hasCrashed ? crashDamage(exit, isRepeated) : undefined);
    return damage && this.noteDamage(damage);
  }

  async explainRemoval(): Promise<EngineError | undefined> {
    const { folder, peers } = this.dependencies.engine;
    const { nodeId, peers: addresses } = folder.record;
    const { views } = await askOtherMembers(folder.record, peers);
    const hasSuccessor = views.some(({ members }) =>
      members.some(({ name, address }) => name === nodeId && address === addresses[nodeId]),
    );
    if (!hasSuccessor) return undefined;
    return this.noteDamage({ kind: 'rolled-back', detail: 'the cluster has since replaced this member' });
  }

  /** Stops the member at once. `close` waits until the verdict is on disk. */
  async condemn(damage: Damage): Promise<void> {
    const { engine, logger } = this.dependencies;
    this.noteDamage(damage).catch((err: unknown) =>
      logger.error({ err }, 'could not record that this node is damaged'),
    );
    await engine.halt(failureOf(damage));
  }

  /** Call this once the member runs. */
  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
    await this.writing.catch(() => undefined);
  }

  private async discardMember(): Promise<void> {
    const { engine, witnesses } = this.dependencies;
    witnesses.isPreparing = false;
    await files.deleteMember(engine.folder.path);
    await engine.folder.forgetMember();
  }

  /** `own`: how far this node has seen itself get. */
  private async findDamage(
    own: { memberId: string; index: number } | undefined,
  ): Promise<Damage | undefined> {
    const { path, record, hasData } = this.dependencies.engine.folder;
    if (record.diverged) return { kind: 'diverged', detail: '' };
    if (!hasData && (record.clusterId === undefined || this.record.rejoining)) return undefined;
    this.checked = await checkMemberFiles(join(path, etcdFolder), 'quick');
    if (this.checked.damage) return this.checked.damage;
    const { memberId, endIndex } = this.checked.log;
    if (own?.memberId !== memberId || own.index <= endIndex) return undefined;
    return {
      kind: 'log',
      detail: `the log ends at entry ${endIndex}, but the node has applied entry ${own.index}`,
    };
  }

  private async rejoin(signal: AbortSignal): Promise<StartPlan> {
    const { engine, configured, witnesses, logger, onChange } = this.dependencies;
    const { folder } = engine;
    const { damage, memberId, accepted = false } = this.record;
    const { nodeId, peers } = folder.record;
    if (damage && Object.keys(peers).length === 1) throw beyondRepair(nodeId, folder.path, damage);
    onChange();
    const { learnerId, plan } = await awaitRepair({
      engine,
      configured,
      logger,
      signal,
      wasAccepted: accepted || !damage,
      learnerId: damage ? undefined : memberId,
      describe: () => this.describe(),
      onRound: async ({ missing, waiting, notice }) => {
        [this.missing, this.waiting] = [missing, waiting];
        if (notice && notice.waiting === undefined && !this.record.accepted)
          await this.note({ accepted: true });
        await this.takeRequest();
      },
    });
    this.missing = undefined;
    const { time = Date.now(), repairs } = this.record;
    await witnesses.forget({ isConflict: damage?.kind === 'conflict' });
    await files.setAside(folder.path);
    if (damage?.kind === 'conflict') await files.preserve(folder.path, time);
    // The index may contain what the damaged data said. The node builds a new one.
    removeIndexes(join(folder.path, 'search'));
    await folder.forgetMember();
    const blamesDisk = damage !== undefined && damage.kind !== 'requested' && damage.kind !== 'conflict';
    await this.note({
      damage: undefined,
      accepted: undefined,
      rejoining: true,
      memberId: learnerId,
      repairs: [...recent(repairs), ...(blamesDisk ? [Date.now()] : [])],
    });
    this.hasConflicts = await files.hasConflicts(folder.path);
    onChange();
    return plan;
  }

  private async run(): Promise<void> {
    const { engine, member: memberNow, fail } = this.dependencies;
    const { path } = engine.folder;
    this.hasConflicts = await files.hasConflicts(path);
    const member = memberNow();
    const votes = member?.hasLeader === true && !member.learner;
    if (this.record.rejoining && !this.record.damage && votes) await this.finish();
    if (!files.isRepairRequested(path)) return;
    fail(new EngineError('DAMAGED', 'an operator requested a repair'));
  }

  /** The old data may be the only copy of some writes, so it stays until another node has said whether it is. */
  private async finish(): Promise<void> {
    const { engine, witnesses } = this.dependencies;
    const { path } = engine.folder;
    const isConflict = await witnesses.hasFormerConflict();
    if (isConflict === undefined) return;
    if (isConflict) await files.preserve(path, this.record.time ?? Date.now());
    await files.deleteSetAside(path);
    await this.note({ rejoining: undefined });
  }

  /** An operator's request also lifts the limit on repairs. */
  private async takeRequest(): Promise<void> {
    const { path } = this.dependencies.engine.folder;
    if (!files.isRepairRequested(path)) return;
    const damage: Damage = this.record.damage ?? { kind: 'requested', detail: '' };
    await this.note({ ...(!this.record.damage && { ...this.verdict(damage), run: undefined }), repairs: [] });
    await files.clearRepairRequest(path);
  }

  private describe(): DamagedNode {
    const { nodeId, clusterId } = this.dependencies.engine.folder.record;
    const { damage, memberId, repairs, accepted } = this.record;
    const diskFailing = damage !== undefined && !accepted && recent(repairs).length >= repairLimit.count;
    const { kind, detail }: Damage = damage ?? { kind: 'missing', detail: 'its repair was interrupted' };
    return { nodeId, clusterId, memberId, kind, detail, diskFailing };
  }

  private verdict(damage: Damage): Partial<RepairRecord> {
    const { rejoining, memberId: learnerId } = this.record;
    const memberId = rejoining ? learnerId : this.dependencies.engine.folder.record.memberId;
    return { damage, memberId, time: Date.now(), run: thisRun, accepted: undefined };
  }

  /** The first verdict stands. */
  private async noteDamage(damage: Damage): Promise<EngineError> {
    if (!this.record.damage) await this.note(this.verdict(damage));
    return failureOf(damage);
  }

  private async note(change: Partial<RepairRecord>): Promise<void> {
    this.record = { ...this.record, ...change };
    const write = async () => writeRepairRecord(this.dependencies.engine.folder.path, this.record);
    this.writing = this.writing.then(write, write);
    await this.writing;
  }
}

function failureOf(damage: Damage): EngineError {
  return new EngineError('DAMAGED', `this node is stopping because ${conditions.describeDamage(damage)}`);
}

function beyondRepair(nodeId: string, path: string, { kind, detail }: Damage): EngineError {
  const snapshots = join(path, snapshotsFolder);
  return new EngineError(
    'DATA_LOST',
    `the data of ${nodeId} in ${path} is ${kind === 'missing' ? 'missing' : 'damaged'} (${detail}), and there is no other node to repair it from. ` +
      'Restore a backup (docs/admin/backup.md), or save what is left with "holdfast recover".' +
      (existsSync(snapshots) ? ` This node has daily snapshots in ${snapshots}.` : ''),
  );
}

function recent(repairs: readonly number[]): number[] {
  return repairs.filter((time) => Math.abs(Date.now() - time) < repairLimit.within);
}
