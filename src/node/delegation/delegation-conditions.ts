import type { Condition } from '../conditions/conditions.js';
import type { Delegation, Difference } from './compare-delegation.js';

const showRecords = '"holdfast node dns" lists';

export function delegationConditions(zone: string, { state, differences }: Delegation): Condition[] {
  if (state === 'missing')
    return [
      {
        id: 'DELEGATION_MISSING',
        severity: 'critical',
        nodeId: '',
        message: `The parent zone has no records for ${zone}, so nobody can open the workspace.`,
        remedy: `Create the records that ${showRecords} (docs/admin/dns.md).`,
      },
    ];
  if (state === 'unused')
    return [
      {
        id: 'DELEGATION_UNUSED',
        severity: 'warning',
        nodeId: '',
        message: `"dns" is turned on, but ${zone} is not delegated to the nodes, so visitors can still be sent to a dead machine.`,
        remedy: 'Finish the switch, or turn "dns" off (docs/admin/dns.md#switch-an-existing-cluster).',
      },
    ];
  const condition = (id: string, found: readonly Difference[], risk: string): Condition[] =>
    found.length === 0
      ? []
      : [
          {
            id,
            severity: 'warning',
            nodeId: '',
            message: `The delegation of ${zone} doesn't match the members. ${found.map(({ message }) => message).join(' ')} ${risk}`,
            remedy: `In the parent zone, make the changes that ${showRecords} (docs/admin/dns.md#check-the-delegation).`,
          },
        ];
  return [
    ...condition(
      'DELEGATION_STALE',
      differences.filter(({ kind }) => kind === 'stale'),
      'Anyone who gets such an address can take over the workspace.',
    ),
    ...condition(
      'DELEGATION_INCOMPLETE',
      differences.filter(({ kind }) => kind !== 'stale'),
      'The name survives fewer failures than it could.',
    ),
  ];
}

/** `problems`: full sentences, each with what to do. */
export function nameServerConditions(nodeId: string, problems: readonly string[]): Condition[] {
  if (problems.length === 0) return [];
  const message = `The name server on ${nodeId} cannot listen on all of its addresses.`;
  return [{ id: 'NAME_SERVER_FAILING', severity: 'warning', nodeId, message, remedy: problems.join(' ') }];
}

/** `reason`: a clause. */
export function uncheckedCondition(nodeId: string, zone: string, reason: string): Condition {
  return {
    id: 'DELEGATION_UNCHECKED',
    severity: 'warning',
    nodeId,
    message: `${nodeId} cannot check the delegation of ${zone}: ${reason}.`,
    remedy:
      "Check the parent domain's DNS and this node's resolver, and allow outgoing connections to port 53 (docs/admin/dns.md#check-the-delegation).",
  };
}
