import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { NodeHealth, type GetStatusResponse } from '../../../api/holdfast/v1/cluster_pb.js';
import { etcdFolder } from '../../../cluster/etcd-supervisor/member-flags.js';
import { NodeFolder } from '../../../cluster/etcd-supervisor/node-folder.js';
import { readDamage } from '../../../cluster/repair/repair-record.js';
import { withPeriod } from '../../../platform/text/with-period.js';
import { checkMemberFiles } from '../../../storage/etcd-files/file-check.js';
import { operatorSocketName } from '../../operator/operator-client.js';
import { readLastExit } from '../../../process/last-exit.js';
import { damageConditions, isUnderRepair } from '../../../node/repair/repair-conditions.js';
import type { CheckContext } from '../check-context.js';
import { findingOf } from '../condition-findings.js';
import { failure, orOk, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';
import { forbidden, stopped, waiting } from '../probes/local-status.js';
import { isOwnEtcdUp } from '../probes/raft-ports.js';
import { checkAddress } from './address.js';
import { checkDatabase } from './database.js';

/** What the conditions cannot tell: why this server gives no status, and what is wrong with its machine or its etcd. */
export async function checkServer(context: CheckContext): Promise<Finding[]> {
  const status = await context.status;
  if (status === forbidden)
    return [
      failure(
        'NO_PERMISSION',
        `${context.folder} belongs to another user.`,
        'Run this command with sudo, or as the user who runs the server.',
      ),
    ];
  const findings = (await Promise.all([checkAddress(context), checkOwnEtcd(context)])).flat();
  if (status instanceof Unavailable) return [...findings, ...(await explain(status, context))];
  return orOk(findings, summaryOf(status, context));
}

async function explain(status: Unavailable, context: CheckContext): Promise<Finding[]> {
  const { folder, record, config } = context;
  if (record?.diverged)
    return [
      failure(
        'DATA_DIFFERS',
        `The data on ${record.nodeId} differs from the data on the other nodes.`,
        'Check that machine for faults, then start the node so that it can repair itself (docs/admin/failures.md).',
      ),
    ];
  if (status === stopped) {
    const damage = config.cluster ? await storedDamage(context) : await checkDatabase(config);
    return damage.length > 0 && !config.cluster ? damage : [...damage, await describeStop(folder)];
  }
  if (status !== waiting)
    return [
      failure(
        'SERVER_SILENT',
        `The server is running, but ${status.reason}.`,
        "Check the server's log, and the machine's load and disk.",
      ),
    ];
  return [
    config.cluster
      ? failure(
          'NO_MAJORITY',
          `${config.cluster.nodeId} cannot reach a majority of the nodes, so it is not serving requests.`,
          'Start the other nodes, and make sure their ports are open. If most of them are gone for good, see docs/admin/failures.md.',
        )
      : failure(
          'STORE_UNAVAILABLE',
          'The server cannot use its database.',
          "Check the server's log and disk.",
        ),
  ];
}

async function describeStop(folder: string): Promise<Finding> {
  const stop = (details: string, advice: string): Finding =>
    failure('SERVER_STOPPED', `No server is running with the data in ${folder}${details}`, advice);
  const exit = await readLastExit(folder);
  if (exit) {
    const time = new Date(exit.time).toISOString().slice(0, 16).replace('T', ' ');
    return stop(
      `. It exited at ${time} UTC: ${withPeriod(exit.reason)}`,
      'Fix the cause, then start the server.',
    );
  }
  // A server removes its socket when it shuts down.
  return existsSync(join(folder, operatorSocketName))
    ? stop(
        '. It was killed or crashed, or the machine lost power.',
        'Start the server. To find the cause, see its log, and look for "out of memory" in the kernel log.',
      )
    : stop(
        '.',
        'Start the server, or use --config to check a different server. If the server keeps exiting, see its log for the cause.',
      );
}

/** A node cannot tell a frozen etcd from one that waits for a majority, but the Raft port can. */
async function checkOwnEtcd({ config, record, self, network, ...context }: CheckContext): Promise<Finding[]> {
  const status = await context.status;
  if (!self || !record) return [];
  // A frozen etcd can delay the status until the server gives up on it.
  if (status instanceof Unavailable ? status !== waiting : !isUnexplained(status, self.id)) return [];
  if ((await isOwnEtcdUp(config, record, network.timeout)) !== false) return [];
  return [
    failure(
      'ETCD_DOWN',
      `The database process (etcd) on ${self.id} is not responding, so this node is out of service.`,
      'Look for "etcd" in this node\'s log, and check its disk. Unless the node is still starting, restart it.',
    ),
  ];
}

function isUnexplained({ nodes }: GetStatusResponse, nodeId: string): boolean {
  return nodes.some(
    (node) => node.id === nodeId && node.health !== NodeHealth.HEALTHY && !isUnderRepair(node),
  );
}

function summaryOf(
  { nodes, faultsToleratedNow: faults }: GetStatusResponse,
  { config }: CheckContext,
): string {
  if (!config.cluster || nodes.some(({ health }) => health !== NodeHealth.HEALTHY))
    return 'The server is running.';
  if (faults === 0) return 'All nodes are healthy, but the next node failure stops the cluster.';
  return `All nodes are healthy. The cluster can survive ${faults} node ${faults === 1 ? 'failure' : 'failures'}.`;
}

/** The verdict of a stopped node, or what its next start would find in its files. */
async function storedDamage({ folder, config }: CheckContext): Promise<Finding[]> {
  if (!config.cluster) return [];
  const hasMember = (await NodeFolder.readRecord(folder))?.memberId !== undefined;
  // A start leaves the log's checksums to etcd, so they are checked here. A large database would take too long.
  const check = async () =>
    hasMember ? (await checkMemberFiles(join(folder, etcdFolder), 'quick', 'thorough')).damage : undefined;
  const damage = await readDamage(folder)
    .then(async (stored) => stored ?? check())
    .catch(() => undefined);
  return damage
    ? damageConditions({ ...damage, nodeId: config.cluster.nodeId, diskFailing: false }).map(findingOf)
    : [];
}
