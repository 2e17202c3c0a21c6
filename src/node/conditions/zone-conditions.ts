import { nodeName, type Condition } from './conditions.js';

/** What a node has found about the time zones of schedules, monitors and alert rules. */
type Zones = {
  readonly isUsed: boolean;
  readonly unknown: readonly string[];
};

/** Versions of the time zone data, such as 2026c. `others`: by node. */
type Versions = { readonly own: string; readonly others: ReadonlyMap<string, string> };

/** Everybody can read a condition, so these name no schedule. */
export function zoneConditions(nodeId: string, zones: Zones, { own, others }: Versions): Condition[] {
  const name = nodeName(nodeId);
  const conditions: Condition[] = [];
  const add = (id: string, message: string, remedy: string): void => {
    conditions.push({ id, severity: 'warning', nodeId, message, remedy });
  };
  if (zones.unknown.length > 0)
    add(
      'TIME_ZONE_MISSING',
      `An on-call schedule, monitor or alert rule uses a time zone that ${name} doesn't know (${zones.unknown.join(', ')}), so it can page the wrong person, or at the wrong time.`,
      'Upgrade Holdfast on that machine, or choose another zone, for example with "holdfast oncall edit NAME --zone ZONE". "holdfast oncall list" shows the zones.',
    );
  // Only the nodes that need the update report a difference.
  const newer = [...others]
    .filter(([, version]) => version > own)
    .map(([id, version]) => `${id} has ${version}`);
  if (zones.isUsed && newer.length > 0)
    add(
      'TIME_ZONE_DATA_DIFFERS',
      `The time zone data differs between nodes: ${name} has ${own}, but ${newer.sort().join(', ')}. If a zone's rules have changed, the nodes can disagree about who is on call.`,
      'Run the same versions of Holdfast and Node.js on every node (docs/admin/failures.md#time-zone-data).',
    );
  return conditions;
}
