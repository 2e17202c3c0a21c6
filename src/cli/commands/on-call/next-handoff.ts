import { serverTooOldFor } from '../../../client/rpc/older-servers.js';
import type { Time } from '../../../client/types.js';
import type { Schedule } from '../../../model/content/on-call.js';

/** Undefined if all layers end first. Throws ClientError if the server runs 0.5.0, which has no ends and sends no handoff. */
export function nextHandoffOf({
  nextHandoff,
  layers,
}: Pick<Schedule, 'nextHandoff' | 'layers'>): Time | undefined {
  if (nextHandoff === undefined && layers.some(({ end }) => !end)) throw serverTooOldFor('planned changes');
  return nextHandoff;
}
