// Makes a new cluster of one node from a survivor (docs/development/design/recovery.md#recovering-a-cluster).
// 1. The survivors are only read, until the operator has agreed.
// 2. The new folder is built beside the old one. Its report is written last, and says that it is complete.
// 3. The old folder moves aside. That is the commit point: before it a repeated command begins again, because the old
//    node may have run meanwhile. After it, only step 4 is left.
// 4. The new folder takes the old one's name.
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { readRewind } from '../../chat/store-access/rewind.js';
import { FolderError } from '../../platform/folder/folder-error.js';
import { FolderLock } from '../../platform/folder/folder-lock.js';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { syncFolder } from '../../platform/folder/sync-folder.js';
import { BlobError } from '../../storage/blobs/blob-store.js';
import { recoveredNodeName } from '../../config/recovered-node.js';
import { operatorSocketIn } from '../operator/operator-client.js';
import { StartError } from '../../process/start-error.js';
import type { ConfigDraft } from '../setup/config-draft.js';
import { keepFolder, keptPath, lockStopped, requireMovable, stillRuns } from '../setup/kept-folder.js';
import { requireEtcd, requireFreePorts } from '../setup/machine-checks.js';
import type { SystemService } from '../setup/system-service.js';
import { readMemberRecord } from '../../node/survivor/node-folders.js';
import { incarnationOf } from '../../node/survivor/survivor.js';
import type { Environment } from '../../platform/tools/tool-folders.js';
import { takeInventory, type Inventory } from './inventory.js';
import { replaceLostPacks } from '../backup/lost-packs.js';
import {
  planConfig,
  planNode,
  settingsOf,
  type NewNode,
  type NewNodeFlags,
  type NodeConfig,
} from './new-node.js';
import { readReport, writeReport, type RecoveryReport } from './recovery-report.js';
import { StagedNode, type StagingOptions } from './staged-node.js';
import { Survivors, mayBeOtherCluster, secondCluster, type SurvivorsOptions } from './survivors.js';

export type RecoveryOptions = NewNodeFlags &
  SurvivorsOptions &
  Pick<StagingOptions, 'withStore'> & {
    readonly config: NodeConfig;
    readonly file: ConfigDraft;
    /** Undefined unless the installed service runs this node. */
    readonly service: SystemService | undefined;
    readonly withoutSessions: boolean;
    readonly env: Environment;
    readonly note: (line: string) => void;
    /** Continue although a member may belong to a cluster that works. */
    readonly allowSecondCluster: boolean;
    readonly show: (plan: RecoveryReport, survivors: Survivors) => void;
    /** Throws unless the operator agrees. */
    readonly confirm: (plan: RecoveryReport) => Promise<void>;
  };

/** `already`: an earlier run has done everything. */
export type RecoveryOutcome = { readonly report: RecoveryReport; readonly already: boolean };

type Plan = {
  readonly node: NewNode;
  readonly survivors: Survivors;
  readonly inventory: Inventory;
  readonly report: RecoveryReport;
  readonly changedFile: ConfigDraft | undefined;
};

export class Recovery {
  readonly folder: string;
  private readonly staged: StagedNode;

  constructor(readonly options: RecoveryOptions) {
    this.folder = join(options.config.serverData, options.config.cluster.nodeId);
    this.staged = new StagedNode(options.config);
  }

  get configPath(): string {
    return this.options.file.path;
  }

  async isRunning(): Promise<boolean> {
    const socket = await operatorSocketIn(this.folder).catch(() => undefined);
    await socket?.close();
    return socket !== undefined;
  }

  /** Does not start the node. Throws StartError, ConfigError, and the errors of folders, blobs and restores. */
  async run(): Promise<RecoveryOutcome> {
    const { serverData } = this.options.config;
    if (!existsSync(serverData)) throw this.noData();
    const lock = await FolderLock.acquire(serverData, 'recovery').catch((cause: unknown) => {
      if (!(cause instanceof FolderError) || cause.code !== 'IN_USE') throw cause;
      throw new StartError(`another recovery is running in ${serverData}. Wait for it to finish.`, { cause });
    });
    try {
      const report = existsSync(this.folder) ? undefined : await readReport(this.staged.folder);
      if (report && this.options.withoutSessions && report.sessions)
        throw new StartError(
          'an interrupted recovery was started without --no-sessions. Run this command without that option to finish the recovery, then run it again with --no-sessions.',
        );
      if (report) await this.install();
      const outcome = report ? { report, already: false } : await this.recoverIfNeeded();
      await rm(this.staged.serverData, { recursive: true, force: true });
      return outcome;
    } catch (cause) {
      if (!(cause instanceof BlobError) || cause.code !== 'UNAVAILABLE') throw cause;
      const advice = this.options.config.files.s3
        ? ' If the bucket is gone for good, remove "files.s3" from the configuration first.'
        : '';
      throw new StartError(
        `files could not be collected (${cause.message}). Run this command again.${advice}`,
        {
          cause,
        },
      );
    } finally {
      await lock.release();
    }
  }

  private async recoverIfNeeded(): Promise<RecoveryOutcome> {
    const { config, note } = this.options;
    const record = await readMemberRecord(this.folder);
    if (!record) throw this.noData();
    const survivors = await Survivors.open(config, record, this.options);
    try {
      const node = await planNode(config, this.options, record.peers);
      const staysAlone = survivors.isWholeCluster && record.peers[node.id] === node.address;
      const earlier = staysAlone ? await this.findSameRecovery(node) : undefined;
      if (earlier) return { report: earlier, already: true };
      note('Looking for surviving nodes …');
      await survivors.find();
      const plan = await this.plan(node, survivors);
      this.options.show(plan.report, survivors);
      const others = survivors.copies.filter(mayBeOtherCluster);
      if (others.length > 0 && !this.options.allowSecondCluster) throw secondCluster(others);
      await this.options.confirm(plan.report);
      await this.askAgain(survivors);
      return { report: await this.replace(plan), already: false };
    } finally {
      await survivors.close();
    }
  }

  /** For a cluster of one node. Undefined if this run asks for more than the recovery that has made it. */
  private async findSameRecovery({ id, peerPort }: NewNode): Promise<RecoveryReport | undefined> {
    const { config, withoutSessions } = this.options;
    const earlier = await readReport(this.folder);
    if (!earlier)
      throw new StartError(
        `${id} can run without any other node, so there is nothing to recover. Start it normally.`,
      );
    return (withoutSessions && earlier.sessions) || peerPort !== config.peerPort ? undefined : earlier;
  }

  private async plan(node: NewNode, survivors: Survivors): Promise<Plan> {
    const { config, file, service, withoutSessions } = this.options;
    if (!(await this.isRunning())) await this.requirePorts(node);
    else if (!(await service?.isActive())) throw stillRuns(this.folder);
    await requireMovable(this.folder);
    const changedFile = await planConfig(file, config, node);
    const inventory = await takeInventory(survivors.data);
    await this.staged.discard();
    await this.staged.requireSpace(inventory, survivors.sourceFolder);
    const { source } = survivors;
    const { s3 } = config.files;
    const incarnation = await incarnationOf(source);
    const report: RecoveryReport = {
      node_id: node.id,
      address: node.address,
      peer_port: node.peerPort,
      source: source.nodeId,
      newest: (survivors.newer ?? source).nodeId,
      last_write_time: new Date(source.position.lastWriteTime).toISOString(),
      salvaged: source.salvaged ?? null,
      survivors: survivors.copies.map(({ nodeId, place, state, position, damage }) => ({
        node_id: nodeId,
        place,
        state,
        revision: position?.revision ?? null,
        damage: damage ? { kind: damage.kind, detail: damage.detail } : null,
      })),
      missing_files: [...inventory.missingFiles],
      lost_messages: inventory.lostMessages.map(({ conversationId, conversation, first, last }) => ({
        conversation_id: conversationId,
        conversation,
        first_seq: first,
        last_seq: last,
      })),
      sessions: !withoutSessions,
      kept_folder: keptPath(this.folder, Date.now()),
      old_bucket_folder: s3 && incarnation !== undefined ? `${s3.prefix}${incarnation}/` : null,
    };
    return { node, survivors, inventory, report, changedFile };
  }

  /** Steps 2 to 4. After a failure, the old node's service runs again. */
  private async replace(plan: Plan): Promise<RecoveryReport> {
    const { config, service } = this.options;
    await requireEtcd(config.cluster.etcdProgram, this.options);
    const wasRunning = await service?.stop();
    try {
      const lock = await lockStopped(this.folder);
      try {
        const report = await this.build(plan);
        await this.askAgain(plan.survivors);
        await plan.changedFile?.write(service?.gid);
        await keepFolder(this.folder, report.kept_folder);
        await this.install();
        return report;
      } finally {
        await lock.close();
      }
    } catch (error) {
      if (existsSync(this.folder)) {
        await this.staged.discard();
        if (wasRunning) await service?.start();
      }
      throw error;
    }
  }

  private async build({ node, survivors, inventory, report: planned }: Plan): Promise<RecoveryReport> {
    const { staged, options } = this;
    await survivors.requireUnchanged();
    await this.requirePorts(node);
    const data = await replaceLostPacks(survivors.data, inventory.lostMessages);
    // An only member loses nothing, but clients may not have heard yet what the recovery before has lost.
    const earlier = survivors.isWholeCluster ? await readRewind(data.moment) : undefined;
    const keptUntil = earlier?.keptUntil ?? survivors.source.position.lastWriteTime;
    const report = {
      ...planned,
      ...(await staged.build(node, data, {
        endsLinks: !survivors.isWholeCluster,
        ...options,
        keptUntil,
        lostPacks: inventory.lostMessages,
      })),
    };
    // A chunk is damaged before its end, or a survivor has gone.
    const agreed = new Set(planned.missing_files.map(({ id }) => id));
    if (report.missing_files.some(({ id }) => !agreed.has(id))) {
      options.note('More files are missing than first reported.');
      options.show(report, survivors);
      await options.confirm(report);
    }
    if (options.file.settings.node === undefined)
      await replaceFile(
        join(staged.folder, recoveredNodeName),
        `${JSON.stringify(settingsOf(node, options.file))}\n`,
      );
    await writeReport(staged.folder, report);
    await giveToOwner(staged.serverData);
    return report;
  }

  /** The majority may have come back, or somebody may have recovered another survivor. */
  private async askAgain(survivors: Survivors): Promise<void> {
    const others = (await survivors.requireNoMajority()).filter(mayBeOtherCluster);
    if (others.length > 0 && !this.options.allowSecondCluster)
      throw secondCluster(others.map(({ name, address }) => ({ nodeId: name, place: address })));
  }

  private async install(): Promise<void> {
    await rename(this.staged.folder, this.folder);
    await syncFolder(this.options.config.serverData);
  }

  private async requirePorts({ listen, peerPort }: NewNode): Promise<void> {
    const ports = [
      { ...listen, option: '--address HOST:PORT' },
      { host: listen.host, port: peerPort, option: '--peer-port' },
    ];
    await requireFreePorts(ports, this.options.note).catch((error: unknown) => {
      if (((error as Error).cause as NodeJS.ErrnoException | undefined)?.code !== 'EADDRNOTAVAIL')
        throw error;
      throw new StartError(
        `${listen.host} is not an address of this machine. Specify this machine's address with --address, or correct "raft_host".`,
        { cause: error },
      );
    });
  }

  private noData(): StartError {
    return new StartError(
      `${this.folder} has no node data that this user can read. Run this command on a surviving node, with sudo or as the user who runs the server.`,
    );
  }
}
