import { nodeName } from './conditions.js';
import type { Condition } from './conditions.js';

/** What a node has found about the time zones of schedules, monitors and alert rules. */
type Zones = {
  readonly isUsed: boolean;
  readonly unknown: readonly string[];
  /** By zone: the version of the time zone data that corrects it. */
  readonly outdated: ReadonlyMap<string, string>;
};

/** Versions of the time zone data, such as 2026c. `others`: by node. Holdfast 0.5.0 reports an empty one. */
type Versions = { readonly own: string; readonly others: ReadonlyMap<string, string> };

const howToUpdate =
  'Update Node.js or its time zone data on that machine (docs/admin/failures.md#time-zone-data).';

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
      'Update Node.js on that machine, or choose another zone, for example with "holdfast oncall edit NAME --zone ZONE". "holdfast oncall list" shows the zones.',
    );
  const needed = [...zones.outdated.values()].sort().at(-1);
  if (needed !== undefined)
    add(
      'TIME_ZONE_OUTDATED',
      `The time zone data on ${name} (${own}) has outdated rules for ${[...zones.outdated.keys()].join(', ')}, so handoffs, monitors and working hours there can be an hour off. Version ${needed} corrects them.`,
      howToUpdate,
    );
  // Only the nodes that need the update report a difference.
  const newer = [...others]
    .filter(([, version]) => version > own)
    .map(([id, version]) => `${id} has ${version}`);
  if (zones.isUsed && newer.length > 0)
    add(
      'TIME_ZONE_DATA_DIFFERS',
      `The time zone data differs between nodes: ${name} has ${own}, but ${newer.sort().join(', ')}. If a zone's rules have changed, the nodes can disagree about who is on call.`,
      howToUpdate,
    );
  return conditions;
}
