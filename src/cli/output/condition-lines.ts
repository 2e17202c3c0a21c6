import { printable } from '../../client/display-text/printable.js';
import type { ClusterStatus } from '../../client/types.js';

/** `holdfast status` has a line of its own for each of these, with figures. */
const explained: readonly string[] = [
  ...['NO_MAJORITY', 'NO_FAULT_TOLERANCE', 'SITE_CRITICAL', 'DATA_DIFFERS', 'VERSIONS_DIFFER'],
  ...['CLOCK_OFF', 'CLOCK_UNCONFIRMED', 'CLOCK_JUMPED', 'PEER_LINK_BROKEN', 'SETTING_DIFFERS'],
  ...['COPIES_MISSING', 'DISK_LOW', 'DISK_FULL'],
];

/**
 * The conditions that the rest of `holdfast status` does not explain. No line begins with a node's id, by which scripts find
 * the rows of the table.
 */
export function conditionLines({ conditions = [], nodes, backupSchedule }: ClusterStatus): string[] {
  const isExplained = (id: string, nodeId: string): boolean => {
    if (id === 'DISK_FAILING' || id === 'NODE_DOWN')
      return nodes.some((node) => node.id === nodeId && node.fault !== undefined);
    if (id === 'BACKUP_FAILED') return backupSchedule?.lastFailure !== undefined;
    return id === 'BACKUP_OLD' ? backupSchedule?.overdue === true : explained.includes(id);
  };
  const lines = conditions
    .filter(({ id, nodeId }) => !isExplained(id, nodeId))
    .map(({ severity, message, remedy }) =>
      printable(`${severity === 'critical' ? 'Critical' : 'Warning'}: ${message} ${remedy}`),
    );
  const undelivered = conditions.filter(({ delivery }) => delivery === 'undelivered').map(({ id }) => id);
  if (undelivered.length > 0)
    lines.push(
      printable(
        `Warning: No owner or admin has been reached about ${[...new Set(undelivered)].join(', ')}. Run "holdfast admin alerts" to see who can be notified.`,
      ),
    );
  return lines;
}
