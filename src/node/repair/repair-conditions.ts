import type { DamagedNode } from '../../cluster/etcd-supervisor/peer-client.js';
import type { Damage } from '../../cluster/repair/repair-record.js';
import { withPeriod } from '../../platform/text/with-period.js';
import type { Condition } from '../conditions/conditions.js';
import { witnessFileName } from './witness-record.js';

const causes: Readonly<Record<Damage['kind'], string>> = {
  log: 'its Raft log is damaged',
  database: 'its database is damaged',
  missing: 'part of its data is missing',
  crash: 'its data makes etcd crash',
  'rolled-back': 'its data folder is an old copy',
  conflict: 'it holds confirmed writes that the rest of the cluster has lost',
  diverged: "its data differs from the other nodes' data",
  requested: 'an operator requested a repair',
};

/** The conditions that explain why a node takes no part in its cluster. */
const outages: readonly string[] = ['NODE_DAMAGED', 'NODE_REPAIRING'];

export function isUnderRepair({
  conditions,
}: {
  readonly conditions: readonly { readonly id: string }[];
}): boolean {
  return conditions.some(({ id }) => outages.includes(id));
}

export function describeDamage({ kind, detail }: Damage): string {
  return `${causes[kind]}${detail === '' ? '' : ` (${detail})`}`;
}

/** `waiting`: why the voter that has taken on the repair cannot go on. */
export function damageConditions(node: DamagedNode, waiting?: string): Condition[] {
  const { nodeId, diskFailing } = node;
  const damaged: Condition = {
    id: 'NODE_DAMAGED',
    severity: 'critical',
    nodeId,
    message: `${nodeId} is out of service because ${describeDamage(node)}.${waiting === undefined ? '' : ` Its repair is on hold: ${withPeriod(waiting)}`}`,
    remedy: diskFailing
      ? 'The node will not repair itself until an operator steps in.'
      : 'Keep the node running. It repairs itself as long as a majority of the nodes is healthy.',
  };
  const failing: Condition = {
    id: 'DISK_FAILING',
    severity: 'critical',
    nodeId,
    message: `${nodeId} has needed repeated repairs, so its disk is probably failing.`,
    remedy:
      'Replace the disk or the machine. To repair the node anyway, run "holdfast node repair" on its machine.',
  };
  return diskFailing ? [damaged, failing] : [damaged];
}

/** The other nodes that have not responded in time, and how many of them a repair needs. */
export type MissingNodes = { readonly names: readonly string[]; readonly needed: number };

function describeMissing({ names, needed }: MissingNodes): string {
  if (needed > names.length) return 'the cluster has too few other nodes';
  return `${needed < names.length ? `${needed} of ` : ''}${names.join(', ')} must be running with intact data, and respond in time`;
}

export function repairBlocked(nodeId: string, missing: MissingNodes): Condition {
  const recover =
    'create a new cluster from the remaining data with "holdfast recover" (docs/admin/recovery.md).';
  return {
    id: 'REPAIR_BLOCKED',
    severity: 'critical',
    nodeId,
    message: `${nodeId} cannot be repaired without a healthy majority: ${describeMissing(missing)}.`,
    remedy:
      missing.needed > missing.names.length
        ? `Do not delete its files. Restore a backup, or ${recover}`
        : `Start any of these nodes that are stopped, and check the load and the network of the others. Do not delete any node's files. If too many nodes are gone for good, ${recover}`,
  };
}

export function nodeRepairing(nodeId: string): Condition {
  return {
    id: 'NODE_REPAIRING',
    severity: 'warning',
    nodeId,
    message: `${nodeId} is copying data from the other nodes and is not a voting member yet.`,
    remedy: 'Keep that node and the other nodes running.',
  };
}

export function nodeRepaired(nodeId: string, time: number): Condition {
  return {
    id: 'NODE_REPAIRED',
    severity: 'warning',
    nodeId,
    message: `${nodeId} had damaged or outdated data, and repaired itself at ${new Date(time).toISOString()}.`,
    remedy:
      'See its log for the cause. Check its disk, unless you restored its data folder yourself. This warning clears after a day.',
  };
}

export function nodeRolledBack(nodeId: string, witness: string, hadRecord: boolean): Condition {
  return {
    id: 'NODE_ROLLED_BACK',
    severity: 'warning',
    nodeId,
    message: hadRecord
      ? `${nodeId} rejoined the cluster with an old copy of its data folder. ${witness} detected this only after the node had rejoined.`
      : `${nodeId} rejoined the cluster with a missing or damaged ${witnessFileName}, so the other nodes cannot tell whether its data folder is an old copy.`,
    remedy:
      (hadRecord ? '' : 'Check its disk, unless you restored the folder yourself. ') +
      'Start any nodes that are down, because they may have writes that the cluster has lost. ' +
      `Make sure that no other server is running from a copy of that folder. Restart ${nodeId} to clear this warning.`,
  };
}

export function dataConflict(nodeId: string): Condition {
  return {
    id: 'DATA_CONFLICT',
    severity: 'critical',
    nodeId,
    message:
      `The cluster lost acknowledged writes because it relied on a node with outdated data while ${nodeId} was offline. ` +
      `${nodeId} has kept a copy of those writes.`,
    remedy: `Once ${nodeId} is back in service, run "holdfast node lost-messages" on its machine to export the lost messages. Then run the command again with --discard.`,
  };
}

export function dataDisputed(nodeId: string, others: readonly string[]): Condition {
  return {
    id: 'DATA_DISPUTED',
    severity: 'critical',
    nodeId,
    message: `The data on ${nodeId} differs from the data on ${others.join(', ')}, and there is no majority to decide which is correct.`,
    remedy: `Start all nodes, then restart ${[nodeId, ...others].join(', ')} one at a time. A node that disagrees with the majority will repair itself.`,
  };
}

export function recordDamaged(nodeId: string, isSingleServer: boolean): Condition {
  const advice = isSingleServer
    ? 'Check the disk, then restore a backup'
    : 'Check its disk, and start any nodes that are down. It repairs itself once a majority of the nodes has intact data';
  return {
    id: 'RECORD_DAMAGED',
    severity: 'critical',
    nodeId,
    message: `A record on ${isSingleServer ? 'this server' : nodeId} does not match its checksum. Requests and backups that need the record fail there.`,
    remedy: `${advice} (docs/admin/damaged-data.md#damaged-records).`,
  };
}
