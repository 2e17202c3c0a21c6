import type { Schedule, Shift } from '../../../../../src/client/rpc/on-call-client.js';

/** The usernames to offer for a shift: the user, and then the schedule's active people. `shifts` add members of its teams. */
export function standInsOf(schedule: Schedule, me: string, shifts: readonly Shift[] = []): readonly string[] {
  const { teams, warnings, currentShifts } = schedule;
  const inactive = warnings.flatMap((one) => (one.type === 'inactive' ? [one.username] : []));
  const members = [...currentShifts, ...shifts].flatMap(({ team, username }) => (team ? [username] : []));
  const all = new Set([me, ...layersOf(schedule).flatMap(({ people }) => people), ...members]);
  return [...all].filter((name) => name !== '' && !inactive.includes(name) && !teams.includes(name));
}

/** Whether several people can be on call at once, so that an override has to say whom it replaces. */
export function canOverlap(schedule: Schedule): boolean {
  return schedule.teams.length > 0 || layersOf(schedule).some(({ alongside }) => alongside);
}

function layersOf({ layers, planned }: Schedule): Schedule['layers'] {
  return [...layers, ...(planned?.settings.layers ?? [])];
}
