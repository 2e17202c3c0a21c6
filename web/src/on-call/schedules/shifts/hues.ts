import type { ScheduleCalendar } from '../../../../../src/client/rpc/on-call-client.js';
import { hueOf } from '../../../ui/styles/hue.js';
import styles from '../../../ui/styles/hue.module.css';

/** In an order in which neighbors differ clearly. */
const hues = [0, 3, 6, 1, 4, 7, 2, 5].map((at) => styles[`hue${at}`]);

/** A color class for each username. People keep their avatar's color, unless somebody else in the schedule has it. */
export function huesOf({ schedule, shifts }: ScheduleCalendar): ReadonlyMap<string, string | undefined> {
  const names = new Set([
    ...schedule.layers.flatMap(({ people }) => people),
    ...shifts.flatMap(({ username, team }) => (team ? [username, team] : [username])),
  ]);
  const chosen = new Map<string, string | undefined>();
  const isFree = (hue: string | undefined) => ![...chosen.values()].includes(hue);
  for (const name of names) if (isFree(hueOf(name))) chosen.set(name, hueOf(name));
  for (const name of names) if (!chosen.has(name)) chosen.set(name, hues.find(isFree) ?? hueOf(name));
  return chosen;
}
