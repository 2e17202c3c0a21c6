// The server's list of conditions, under the check names, codes and levels that `doctor` has released.
import { NodeHealth, NodeRole, type GetStatusResponse } from '../../api/holdfast/v1/cluster_pb.js';
import { decodeCondition, type Condition } from '../../node/conditions/conditions.js';
import type { CheckContext } from './check-context.js';
import { failure, isProblem, warning, type Finding } from './finding.js';
import { Unavailable } from './probes/attempt.js';

/** By check. All other conditions belong to `server`. */
const idsByCheck: Readonly<Record<string, readonly string[]>> = {
  names: ['DNS_FAILING'],
  dns: [
    ...['NAME_SERVER_FAILING', 'DELEGATION_MISSING', 'DELEGATION_STALE', 'DELEGATION_INCOMPLETE'],
    ...['DELEGATION_UNCHECKED', 'DELEGATION_UNUSED', 'NAME_SERVER_UNREACHABLE'],
  ],
  ports: ['PEER_LINK_BROKEN', 'RAFT_PORT_BLOCKED'],
  certificates: ['CERTIFICATE_EXPIRED', 'CERTIFICATE_EXPIRING', 'ACME_NOT_ISSUED', 'ACME_NOT_RENEWED'],
  clocks: ['CLOCK_OFF', 'CLOCK_JUMPED', 'CLOCK_UNCONFIRMED'],
  tzdata: ['TIME_ZONE_DATA_DIFFERS'],
  disk: ['DISK_FULL', 'DISK_LOW', 'DISK_FAILING', 'DATABASE_FULL', 'DATABASE_LOW', 'PAGES_REFUSED'],
  copies: ['COPIES_MISSING'],
  settings: ['SETTING_DIFFERS', 'DNS_PARTLY_ON'],
  backup: [
    'BACKUP_NONE',
    'BACKUP_OLD',
    'BACKUP_FAILED',
    'BACKUP_SKIPPED',
    'BACKUP_INCOMPLETE',
    'BACKUP_UNMOUNTED',
  ],
  mail: ['MAIL_FAILING', 'MAIL_PASSWORD_MISSING', 'RESET_MAIL_FAILING', 'INVITATION_FAILED'],
  push: ['PUSH_FAILING'],
  paging: [
    'PAGING_REJECTED',
    'PAGING_FAILING',
    'PAGING_NOT_CONFIGURED',
    'PAGING_BUDGET_LOW',
    'PAGING_LIMIT_REACHED',
  ],
};

/** Adds a check's conditions to what its probes have found. A probe has more details, so it replaces the same condition. */
export async function withConditions(
  check: string,
  probed: readonly Finding[],
  { status }: Pick<CheckContext, 'status'>,
): Promise<Finding[]> {
  const known = await status;
  if (known instanceof Unavailable) return [...probed];
  const keyOf = ({ code, nodeId = known.nodeId }: Finding): string => `${code} ${nodeId}`;
  const found = new Set(probed.filter(isProblem).map(keyOf));
  const listed = known.conditions
    .map((one) => decodeCondition(one.nodeId, one))
    .filter(({ id }) => checkOf(id) === check)
    .map((condition) => (condition.id === 'NODE_DOWN' ? nodeDown(condition, known) : findingOf(condition)))
    .filter((finding) => !found.has(keyOf(finding)));
  const isContradicted = listed.length > 0 && found.size === 0;
  return [...probed.filter(({ isSummary }) => !(isSummary && isContradicted)), ...listed];
}

export function findingOf({ id, nodeId, severity, message, remedy }: Condition): Finding {
  // BACKUP_OLD was released as a warning, and scripts rely on the exit status.
  const isError = severity === 'critical' && id !== 'BACKUP_OLD';
  return {
    ...(isError ? failure : warning)(id, message, remedy),
    nodeId: nodeId || undefined,
  };
}

function checkOf(id: string): string {
  return Object.entries(idsByCheck).find(([, ids]) => ids.includes(id))?.[0] ?? 'server';
}

function nodeDown({ nodeId, message, remedy }: Condition, status: GetStatusResponse): Finding {
  const node = status.nodes.find(({ id }) => id === nodeId);
  if (!node || node.health === NodeHealth.UNREACHABLE)
    return { ...failure('NODE_UNREACHABLE', message, remedy), nodeId };
  // The `server` check asks this machine's etcd itself.
  const isOwn = nodeId === status.nodeId;
  const topic = !isOwn && node.role === NodeRole.UNSPECIFIED ? 'ETCD_DOWN' : 'NODE_CUT_OFF';
  return {
    ...failure('NO_MAJORITY', message, isOwn ? "Check this node's log and disk." : remedy),
    nodeId,
    topic,
  };
}
