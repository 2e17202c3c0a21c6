import { nodeName } from './conditions.js';
import type { Condition } from './conditions.js';

/** `zones`: those of schedules that this node doesn't know. Everybody can read a condition, so it names no schedule. */
export function zoneConditions(nodeId: string, zones: readonly string[]): Condition[] {
  if (zones.length === 0) return [];
  return [
    {
      ...{ id: 'TIME_ZONE_MISSING', severity: 'warning', nodeId },
      message: `An on-call schedule uses a time zone that ${nodeName(nodeId)} doesn't know (${zones.join(', ')}). It uses UTC instead, so it can page the wrong person.`,
      remedy:
        'Update Node.js on that machine, or choose another zone with "holdfast oncall edit NAME --zone ZONE". "holdfast oncall list" shows the zones.',
    },
  ];
}
