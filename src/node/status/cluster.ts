import type { MessageInitShape } from '@bufbuild/protobuf';

import type { NodeSchema } from '../../api/holdfast/v1/cluster_pb.js';
import type { MissingBlobs } from '../../chat/blob-replication/blob-reconciler.js';
import type { PackTotals } from '../../chat/packs/pack-tables.js';
import type { NodeReport, OtherNode } from '../../features/paging/monitors/node-reports.js';
import type { NodeView } from '../../rpc/node-view.js';
import type { ReplicatedBlobs } from '../blobs/replicated-blobs.js';
import type { ServiceClock } from '../clock/service-clock.js';
import type { Readiness } from '../dns/readiness-view.js';
import type { ForwardingTarget } from '../forwarding/forwarding-target.js';
import type { Conditions, ListedCondition } from '../conditions/conditions.js';
import type { Detours } from '../detours/detours.js';
import type { Leadership } from '../leadership/leadership.js';
import type { Hold } from '../peers/node-directory.js';
import type { PeerAccess } from '../peers/peer-access.js';
import type { NodePki } from '../pki/node-pki.js';
import type { RowCopies } from '../repair/row-copies.js';
import type { Witnesses } from '../repair/witnesses.js';
import type { OwnCopy } from '../survivor/own-copy.js';
import type { ClusterSecrets } from './cluster-secrets.js';
import type { SettingDigests } from './settings-comparison.js';
import type { SiteStatus } from './site-status.js';
import type { Joining } from '../enrolment/joining.js';

export type NodeStatus = MessageInitShape<typeof NodeSchema> & { readonly id: string };

export type ClusterStatus = Partial<SiteStatus> & {
  /** The id of this node. */
  readonly nodeId: string;
  /** Sorted by id. */
  readonly nodes: readonly NodeStatus[];
  readonly faultsToleratedNow: number;
  readonly faultsToleratedMax: number;
  /** Of all nodes and the cluster. */
  readonly conditions?: ListedCondition[];
};

/** What the chat's jobs have last reported, for the status. */
export type ChatReports = {
  /** What this server still has to copy from others. Undefined until it has checked. */
  missing?: MissingBlobs;
  /** Messages that are missing in this server's search index. */
  unindexedMessages: number;
  /** What all packs contain, as this node has last heard. Undefined until there is something to pack. */
  packs?: PackTotals | undefined;
  /** Undefined until there is a chat. */
  monitors?: () => NodeReport;
};

/** What a server knows of itself and of the other nodes. */
export interface Cluster extends NodeView {
  status(): Promise<ClusterStatus>;
  /** The state of this node. */
  node(): Promise<NodeStatus>;
  /** The same as of the last check of its member. Undefined for a single server. */
  readonly cachedNode?: NodeStatus;
  /** The members that were not healthy voters at the last check. Undefined for a single server. */
  readonly unavailableNodes?: readonly string[];
  /** The versions of the other nodes' time zone data, by node. Undefined for a single server. */
  readonly timeZoneData?: ReadonlyMap<string, string>;
  /** What the other members have last reported about calls to monitors. Undefined for a single server. */
  readonly monitorReports?: readonly OtherNode[];
  /** Another node has announced its shutdown. Undefined for a single server. */
  noteStopped?(nodeId: string): void;
  /** Also true for a node that is down or being repaired. Undefined for a single server. */
  isMember?(nodeId: string): boolean;
  /** For other nodes only. Undefined for a single server. */
  readonly settingDigests?: SettingDigests | undefined;
  /** Whether reads and writes reach the store now. */
  readonly ready: boolean;
  /** Whether visitors may be sent to this node. The server sets it. */
  readiness?: Readiness;
  readonly clock: ServiceClock;
  /** Undefined unless the upgrade is on hold. */
  readonly upgradeHold?: Hold | undefined;
  /** Raises a single server's schema. Undefined in a cluster, where the command does that through etcd. */
  finalizeUpgrade?(): Promise<void>;
  readonly conditions: Conditions;
  /** Undefined for a single server. */
  readonly leadership?: Leadership;
  /** Maximum size of a node's database in bytes; 0: the size of its disk. */
  readonly quotaBytes: number;
  /** How often the leader has changed or was elected again since this node started. */
  readonly leaderChanges: number;
  /** Undefined for a single server. */
  readonly peerAccess?: PeerAccess;
  /** Undefined for a single server. */
  readonly secrets?: Pick<ClusterSecrets, 'rotate'>;
  /** Undefined for a single server. */
  readonly ownCopy?: Pick<OwnCopy, 'logEnd'>;
  /** Undefined for a single server. */
  readonly witnesses?: Pick<Witnesses, 'respond' | 'testify' | 'isPreparing'>;
  /** Undefined for a single server. */
  readonly rowCopies?: Pick<RowCopies, 'respond'>;
  /** Undefined unless this is a managed node. */
  readonly pki?: Pick<NodePki, 'rotate' | 'progress' | 'reissue' | 'audit'> | undefined;
  /** Undefined unless this is a managed node. */
  readonly joining?: Joining | undefined;
  readonly reports: ChatReports;
  /** Undefined for a single server. */
  readonly detours?: Pick<Detours, 'detour' | 'relay'>;
  /** Undefined if there are no other nodes. */
  readonly forwardingTarget?: ForwardingTarget;
  /** Undefined if there are no other nodes. Only reads while this one is starting. */
  readonly localChunks?: LocalChunks | undefined;
}

/** This node's own copies of the chunks of files, for the other nodes. */
export type LocalChunks = Pick<ReplicatedBlobs, 'take' | 'readHere' | 'removeHere'> & {
  /** Like `readHere`, but never from a bucket. */
  readonly readFromDisk: ReplicatedBlobs['readHere'];
};

/** How many of the voters may fail while a majority remains: 2 of 5, 1 of 3 or 4. */
export function faultsTolerated(voters: number): number {
  return Math.max(0, Math.ceil(voters / 2) - 1);
}

/** How many more of the healthy voters may fail; 0 if there is no majority. */
export function faultsToleratedNow(voters: number, healthy: number): number {
  return Math.max(0, healthy - (Math.floor(voters / 2) + 1));
}
