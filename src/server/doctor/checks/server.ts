import { join } from 'node:path';
import { NodeHealth } from '../../../api/holdfast/v1/cluster_pb.js';
import type { Node } from '../../../api/holdfast/v1/cluster_pb.js';
import { etcdFolder } from '../../../cluster/etcd-supervisor/member-flags.js';
import { NodeFolder } from '../../../cluster/etcd-supervisor/node-folder.js';
import { readDamage } from '../../../cluster/repair/repair-record.js';
import { checkMemberFiles } from '../../../storage/etcd-files/file-check.js';
import { decodeCondition } from '../../health/conditions.js';
import type { Condition } from '../../health/conditions.js';
import { damageConditions, isUnderRepair } from '../../repair/repair-conditions.js';
import { respondingNodes } from '../check-context.js';
import type { CheckContext } from '../check-context.js';
import { failure, orOk, warning } from '../finding.js';
import type { Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';
import { forbidden, stopped, waiting } from '../probes/local-status.js';
import { checkDatabase } from './database.js';

/** Whether this server and the other nodes run and serve. */
export async function checkServer(context: CheckContext): Promise<Finding[]> {
  const { folder, record, config } = context;
  const status = await context.status;
  if (record?.diverged && status instanceof Unavailable) return [diverged(record.nodeId)];
  if (status === forbidden)
    return [
      failure(
        'NO_PERMISSION',
        `${folder} belongs to another user.`,
        'Run this command with sudo, or as the user who runs the server.',
      ),
    ];
  const damage = status === stopped && !config.cluster ? await checkDatabase(config) : [];
  if (damage.length > 0) return damage;
  if (status === stopped)
    return [
      ...(await storedDamage(context)),
      failure(
        'SERVER_STOPPED',
        `No server is running with the data in ${folder}.`,
        'Start the server, or use --config to check a different server. If the server keeps exiting, see its log for the cause.',
      ),
    ];
  if (status === waiting)
    return judge(
      { id: config.cluster?.nodeId ?? '', health: NodeHealth.NO_QUORUM, diverged: false },
      config.cluster !== undefined,
    );
  if (status instanceof Unavailable)
    return [
      failure(
        'SERVER_SILENT',
        `The server is running, but ${status.reason}.`,
        "Check the server's log, and the machine's load and disk.",
      ),
    ];
  // Conditions name causes, so they come first.
  const findings = [
    ...status.nodes.flatMap(({ id, conditions }) =>
      conditions.map((one) => findingOf(decodeCondition(id, one))),
    ),
    ...status.nodes.flatMap((node) => (isUnderRepair(node) ? [] : judge(node, config.cluster !== undefined))),
  ];
  const versions = new Set(respondingNodes(status).map(({ version }) => version));
  if (versions.size > 1)
    findings.push(
      warning(
        'VERSIONS_DIFFER',
        `The nodes run different versions of Holdfast: ${[...versions].join(' and ')}.`,
        'Finish the upgrade (docs/admin/upgrade.md).',
      ),
    );
  return orOk(
    findings,
    config.cluster ? healthyMessage(status.faultsToleratedNow) : 'The server is running.',
  );
}

function healthyMessage(faults: number): string {
  if (faults === 0) return 'All nodes are healthy, but the next node failure stops the cluster.';
  return `All nodes are healthy. The cluster can survive ${faults} node ${faults === 1 ? 'failure' : 'failures'}.`;
}

/** The verdict of a stopped node, or what its next start would find in its files. */
async function storedDamage({ folder, config }: CheckContext): Promise<Finding[]> {
  if (!config.cluster) return [];
  const hasMember = (await NodeFolder.readRecord(folder))?.memberId !== undefined;
  const check = async () =>
    hasMember ? (await checkMemberFiles(join(folder, etcdFolder), 'quick')).damage : undefined;
  const damage = await readDamage(folder)
    .then(async (stored) => stored ?? check())
    .catch(() => undefined);
  return damage
    ? damageConditions({ ...damage, nodeId: config.cluster.nodeId, diskFailing: false }).map(findingOf)
    : [];
}

function findingOf({ id, severity, message, remedy }: Condition): Finding {
  return (severity === 'critical' ? failure : warning)(id, message, remedy);
}

function judge(node: Pick<Node, 'id' | 'health' | 'diverged'>, isCluster: boolean): Finding[] {
  const { id, health } = node;
  if (node.diverged) return [diverged(id)];
  if (health === NodeHealth.HEALTHY) return [];
  if (health === NodeHealth.UNREACHABLE)
    return [
      failure(
        'NODE_UNREACHABLE',
        `This node cannot reach ${id}.`,
        'Run "holdfast doctor" on that machine. If the machine is gone for good, replace the node (docs/admin/failures.md).',
      ),
    ];
  return [
    isCluster
      ? failure(
          'NO_MAJORITY',
          `${id} cannot reach a majority of the nodes, so it is not serving requests.`,
          'Start the other nodes, and make sure their ports are open. If most of them are gone for good, see docs/admin/failures.md.',
        )
      : failure(
          'STORE_UNAVAILABLE',
          'The server cannot use its database.',
          "Check the server's log and disk.",
        ),
  ];
}

function diverged(id: string): Finding {
  return failure(
    'DATA_DIFFERS',
    `The data on ${id} differs from the data on the other nodes.`,
    'Check that machine for faults, then start the node so that it can repair itself (docs/admin/failures.md).',
  );
}
