import type { MissingBlobs } from '../../chat/blob-replication/blob-reconciler.js';
import type { Condition } from '../conditions/conditions.js';

const manual = 'see "Damaged files" in docs/admin/file-storage.md';

/** The condition for files and packs that a server cannot repair. `nodeId`: undefined for a single server. */
export function damageConditions({ files, packs }: MissingBlobs, nodeId: string | undefined): Condition[] {
  if (files + packs === 0) return [];
  const counts = `(files: ${files}, packs of old messages: ${packs})`;
  const message =
    nodeId === undefined
      ? `Stored files are damaged or missing ${counts}, and a single server has no other copy.`
      : `${nodeId} has damaged or missing files ${counts}, and could not get intact copies from the other nodes.`;
  const remedy =
    nodeId === undefined
      ? `Check the disk, and restore the files listed in the log from a backup: ${manual}.`
      : `Start any stopped nodes, and check the disk on ${nodeId}. If no node has an intact copy, restore the files from a backup: ${manual}.`;
  const id = 'FILES_DAMAGED';
  return [{ id, severity: 'critical', nodeId: nodeId ?? 'standalone', message, remedy }];
}
