import type { ClientError } from '../client-error.js';
import type { ClusterCondition, ClusterStatus } from '../types.js';

/** Suggestions to set up backups. The overview has a row of its own for these. */
function isAdvice({ id, severity }: ClusterCondition): boolean {
  return id === 'BACKUP_NONE' || (id === 'BACKUP_OLD' && severity === 'warning');
}

/** The most serious come first. Among equals, causes stay before their effects. */
function worstFirst(conditions: readonly ClusterCondition[]): ClusterCondition[] {
  return [
    ...conditions.filter(({ severity }) => severity === 'critical'),
    ...conditions.filter(({ severity }) => severity !== 'critical'),
  ];
}

/** All problems, announced or not, worst first. */
export function openConditions({ conditions = [] }: ClusterStatus): ClusterCondition[] {
  return worstFirst(conditions.filter((one) => one.announced || !isAdvice(one)));
}

/** The conditions that operators are told about, worst first. */
export function announcedConditions({ conditions = [] }: ClusterStatus): ClusterCondition[] {
  return worstFirst(conditions.filter(({ announced }) => announced));
}

/** The same for as long as a condition lasts, even if its message changes. */
export function conditionKey({ id, nodeId }: ClusterCondition): string {
  return `${id} ${nodeId}`;
}

/** Whether the next node failure stops a cluster. False for a single server, which never has a node to spare. */
export function hasNoSpareNode({ nodes, faultsToleratedNow }: ClusterStatus): boolean {
  return nodes.length > 1 && faultsToleratedNow === 0;
}

/** Whether servers respond, but cannot reach the store. They then can't check a session, so they refuse the status too. */
export function isOutage(error: ClientError | undefined): boolean {
  return error?.reason === 'STORE_UNAVAILABLE';
}
