import type { Condition } from './conditions.js';

/** Planned work explains none of these, even on the node that is being worked on. */
const neverPlanned: ReadonlySet<string> = new Set([
  ...['NO_MAJORITY', 'REPAIR_BLOCKED'],
  ...['NODE_DAMAGED', 'NODE_REPAIRED', 'NODE_ROLLED_BACK', 'DISK_FAILING', 'FILES_DAMAGED'],
  ...['DATA_CONFLICT', 'DATA_DIFFERS', 'DATA_DISPUTED', 'RECORD_DAMAGED'],
  // One node reports these for the whole workspace.
  ...['PAGE_UNNOTICED', 'STEP_UNOWNED'],
]);

/** The cluster's conditions that follow from nodes being unavailable. */
const lostTolerance: ReadonlySet<string> = new Set(['NO_FAULT_TOLERANCE', 'SITE_CRITICAL']);

/** `maintained`: the nodes under maintenance. `unavailable`: the members that are not healthy voters. */
export function isPlannedWork(
  { id, nodeId }: Pick<Condition, 'id' | 'nodeId'>,
  maintained: Pick<ReadonlySet<string>, 'has'>,
  unavailable: readonly string[],
): boolean {
  if (lostTolerance.has(id)) return unavailable.length > 0 && unavailable.every((one) => maintained.has(one));
  return maintained.has(nodeId) && !neverPlanned.has(id);
}
