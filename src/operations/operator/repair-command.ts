import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import { readRepairRecord } from '../../cluster/repair/repair-record.js';
import { ConfigError } from '../../config/config.js';
import { readLocalConfig, type LocalConfigRequest } from '../../config/local-config.js';
import { StartError } from '../../process/start-error.js';
import { askOtherMembers } from '../../node/repair/await-repair.js';
import { repairBlocked } from '../../node/repair/repair-conditions.js';
import { isRepairRequested, requestRepair } from '../../node/repair/repair-files.js';
import { openPeerClient } from './open-peer-client.js';
import { operatorSocketIn } from './operator-client.js';

/** Milliseconds for which the command follows the repair, and between two looks. */
const timeout = 120_000;
const interval = 250;

export type RepairOutcome = {
  readonly nodeId: string;
  /** `requested`: the node is stopped, and is repaired at its next start. */
  readonly state: 'repaired' | 'repairing' | 'requested';
};

/**
 * Has the node on this machine copy its data anew from the others. `isBack`: whether it serves requests. Throws
 * ConfigError, StartError.
 */
export async function repairNode(
  request: LocalConfigRequest,
  isBack: () => Promise<boolean>,
): Promise<RepairOutcome> {
  const config = readLocalConfig(request);
  if (!config.cluster)
    throw new ConfigError(
      'a single server has no other nodes to repair it from. Restore a backup instead (docs/admin/backup.md).',
    );
  const { nodeId } = config.cluster;
  const folder = join(config.serverData, nodeId);
  const record = await NodeFolder.readRecord(folder);
  if (!record)
    throw new StartError(
      `${folder} has no node data that this user can read. Use sudo, or replace the node if its data is lost (docs/admin/failures.md).`,
    );
  const { missing } = await askOtherMembers(record, await openPeerClient(config, folder));
  if (missing) {
    const { message, remedy } = repairBlocked(nodeId, missing);
    throw new StartError(`${message} ${remedy}`);
  }
  const socket = await operatorSocketIn(folder).catch(() => undefined);
  await socket?.close();
  await requestRepair(folder).catch((cause: unknown) => {
    throw new StartError(`${folder} cannot be written: ${(cause as Error).message}`, { cause });
  });
  if (!socket) return { nodeId, state: 'requested' };
  const before = record.memberId;
  for (const end = performance.now() + timeout; performance.now() < end; await sleep(interval)) {
    if (isRepairRequested(folder)) continue;
    const { damage, rejoining, memberId } = await readRepairRecord(folder);
    if (damage ?? rejoining) continue;
    if (memberId === before)
      throw new StartError(
        `${nodeId} was not repaired because the other nodes lost their majority. Try again.`,
      );
    // The new member votes before its node has finished starting, and a script may go on to the next node.
    if (await isBack()) return { nodeId, state: 'repaired' };
  }
  return { nodeId, state: 'repairing' };
}
