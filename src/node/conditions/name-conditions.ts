import type { Condition } from './conditions.js';

/** `names`: those for which the node uses the last known address. */
export function nameConditions(nodeId: string, names: readonly string[]): Condition[] {
  if (names.length === 0) return [];
  const message = `${nodeId} cannot resolve ${names.join(', ')}, and is using the last known ${names.length === 1 ? 'address' : 'addresses'}.`;
  const remedy = "Check DNS. Do not change any node's address until DNS is working again.";
  return [{ id: 'DNS_FAILING', severity: 'warning', nodeId, message, remedy }];
}
