import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import {
  NodeFault,
  NodeFitness,
  NodeHealth,
  NodeRole,
  SpaceLevel,
} from '../../api/holdfast/v1/cluster_pb.js';
import { nothingMissing, type MissingBlobs } from '../../chat/blob-replication/blob-reconciler.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import type { SpaceLevel as EngineLevel } from '../../cluster/etcd-supervisor/space.js';
import { timeZoneData } from '../../platform/time/time-zone.js';
import { encodeClock } from '../clock/encode-clock.js';
import type { ServiceClock } from '../clock/service-clock.js';
import type { ClusterConfig, Config } from '../../config/config.js';
import { encodeCondition, type Conditions } from '../conditions/conditions.js';
import type { OwnAddresses } from '../peers/node-directory.js';
import type { PeerMonitor } from '../peers/peer-monitor.js';
import { build, version } from '../../process/version.js';
import type { OwnCopy } from '../survivor/own-copy.js';
import type { NodeStatus } from './cluster.js';
import { SettingsComparison } from './settings-comparison.js';
import { sharedSettings } from './shared-settings.js';

const levels: Record<EngineLevel, SpaceLevel> = {
  ok: SpaceLevel.OK,
  warn: SpaceLevel.LOW,
  full: SpaceLevel.FULL,
};

export type NodeStatusDependencies = {
  readonly config: Config;
  readonly settings: ClusterConfig;
  readonly engine: Engine;
  readonly peers: PeerMonitor;
  readonly ownCopy: Pick<OwnCopy, 'database'>;
  readonly clock: ServiceClock;
  readonly conditions: Conditions;
  readonly commitSecret: () => string | undefined;
  readonly addresses: () => OwnAddresses;
  /** What this node still has to copy from others. Undefined until it has checked. */
  readonly missing: () => MissingBlobs | undefined;
  readonly unindexedMessages: () => number;
  /** Whether requests reach a majority through a member in this state. */
  readonly reaches: (member: MemberStatus) => boolean;
  readonly isFit: () => boolean;
};

/** Builds the status that a node of a cluster reports about itself. */
export class NodeStatusReporter {
  /** Free bytes on the disk; 0: unknown. */
  private diskFree = 0;
  /** Why the member has ended, until it takes part again. */
  private fault = NodeFault.UNSPECIFIED;
  /** A member that restarts during an outage says nothing until that ends, and operators compare the nodes' revisions then. */
  private lastMember: MemberStatus | undefined;
  readonly comparison: SettingsComparison;

  constructor(private readonly dependencies: NodeStatusDependencies) {
    const { config, commitSecret } = dependencies;
    this.comparison = new SettingsComparison(sharedSettings(config), commitSecret);
  }

  get hasFault(): boolean {
    return this.fault !== NodeFault.UNSPECIFIED;
  }

  /** `reason`: why etcd has ended, in its words. */
  noteFault(reason: string): void {
    this.fault = faultOf(reason);
  }

  clearFault(): void {
    this.fault = NodeFault.UNSPECIFIED;
  }

  async measureDisk(): Promise<void> {
    const { config, settings } = this.dependencies;
    this.diskFree = await freeBytes(join(config.serverData, settings.nodeId));
  }

  /** `member`: undefined if the etcd member does not respond. */
  status(member: MemberStatus | undefined): NodeStatus {
    const { config, settings, engine, peers, clock } = this.dependencies;
    const { nodeId } = settings;
    const own = this.dependencies.addresses();
    const missing = this.dependencies.missing();
    const addresses = { serverAddress: own.server, webAddress: own.web };
    const missingFileBytes = BigInt(missing?.bytes ?? 0);
    const unindexedMessages = BigInt(this.dependencies.unindexedMessages());
    const disk = { missingFileBytes, unindexedMessages, diskFreeBytes: BigInt(this.diskFree) };
    // With a bucket, `missing` is what this node has and must move there.
    const usesBucket = config.files.s3?.retire === false;
    const { files, packs } = usesBucket ? nothingMissing : (missing ?? nothingMissing);
    const copies = {
      underReplicatedFiles: files,
      underReplicatedPacks: packs,
      checkingCopies: missing === undefined,
      brokenLinks: peers.brokenLinks,
    };
    const base = {
      id: nodeId,
      site: settings.sites?.get(nodeId) ?? '',
      fitness: this.dependencies.isFit() ? NodeFitness.FIT : NodeFitness.UNFIT,
      roundTrips: peers.roundTrips,
      conditions: this.dependencies.conditions.own.map(encodeCondition),
      differingSettings: this.comparison.differences(peers.statuses.keys()),
      settingsComparedWith: this.comparison.compared(peers.statuses.keys()),
      ...addresses,
      version,
      build,
      timeZoneData,
      ...disk,
      ...copies,
      ...encodeClock(clock.read()),
    };
    this.lastMember = member ?? this.lastMember;
    if (!member) {
      const { revision = 0, sizeBytes = 0 } = this.dependencies.ownCopy.database ?? this.lastMember ?? {};
      const stored = { appliedRevision: BigInt(revision), databaseBytes: BigInt(sizeBytes) };
      return { ...base, ...stored, health: NodeHealth.NO_QUORUM, fault: this.fault };
    }
    const reaches = this.dependencies.reaches(member);
    const voting = member.leads && reaches ? NodeRole.LEADER : NodeRole.FOLLOWER;
    return {
      ...base,
      role: member.learner ? NodeRole.LEARNER : voting,
      health: reaches ? NodeHealth.HEALTHY : NodeHealth.NO_QUORUM,
      fault: reaches ? NodeFault.UNSPECIFIED : this.fault,
      diverged: isCorrupt(member),
      appliedRevision: BigInt(member.revision),
      databaseBytes: BigInt(member.sizeBytes),
      databaseBytesInUse: BigInt(member.inUseBytes),
      space: levels[engine.maintenance.space?.level ?? 'ok'],
    };
  }
}

function faultOf(reason: string): NodeFault {
  if (/no space left on device|disk quota exceeded/.test(reason)) return NodeFault.DISK_FULL;
  return reason.includes('input/output error') ? NodeFault.DISK_FAILING : NodeFault.UNSPECIFIED;
}

async function freeBytes(folder: string): Promise<number> {
  return statfs(folder).then(
    ({ bavail, bsize }) => bavail * bsize,
    () => 0,
  );
}

/** Whether etcd accepts no writes because it has found differences between its members. */
export function isCorrupt(member: MemberStatus | undefined): boolean {
  return member?.alarms.some(({ type }) => type === 'CORRUPT') ?? false;
}
