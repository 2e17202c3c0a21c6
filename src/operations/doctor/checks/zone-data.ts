import { respondingNodes, type CheckContext } from '../check-context.js';
import { orOk, skipped, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

/** Age is only a note, because a release of the data usually changes one or two zones. */
export async function checkZoneData(context: CheckContext): Promise<Finding[]> {
  const status = await context.status;
  if (status instanceof Unavailable) return [skipped('Not checked', status.reason)];
  const nodes = respondingNodes(status);
  const versions = [...new Set(nodes.flatMap(({ timeZoneData }) => timeZoneData || []))].sort();
  const [oldest] = versions;
  if (oldest === undefined) return [skipped('Not checked', "the server doesn't report its time zone data")];
  const silent = nodes.filter(({ timeZoneData }) => timeZoneData === '').map(({ id }) => id);
  const isOverAYearOld = Number.parseInt(oldest, 10) < new Date(context.now).getUTCFullYear() - 1;
  const sentences = [
    `The time zone data is version ${versions.join(' and ')}.`,
    silent.length > 0 && `The version on ${silent.join(', ')} is unknown.`,
    isOverAYearOld && `${oldest} is over a year old, so upgrade Holdfast when you can.`,
  ];
  return orOk([], sentences.filter(Boolean).join(' '));
}
