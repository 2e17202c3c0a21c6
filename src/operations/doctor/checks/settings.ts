import { NodeHealth } from '../../../api/holdfast/v1/cluster_pb.js';
import type { CheckContext } from '../check-context.js';
import { orOk, skipped, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

/** Whether the nodes have compared their settings. They report differences as conditions. */
export async function checkSettings({ status }: CheckContext): Promise<Finding[]> {
  const known = await status;
  if (known instanceof Unavailable) return [skipped('Not checked', known.reason)];
  const findings: Finding[] = [];
  const own = known.nodes.find(({ id }) => id === known.nodeId);
  for (const { id, health, settingsComparedWith } of known.nodes) {
    if (
      id === known.nodeId ||
      (own?.settingsComparedWith.includes(id) && settingsComparedWith.includes(known.nodeId))
    )
      continue;
    const why =
      health === NodeHealth.UNREACHABLE
        ? 'the node is unreachable'
        : 'the node has not compared settings yet';
    findings.push(skipped(`Settings on ${id}`, why));
  }
  return orOk(findings, 'The shared settings are the same on all nodes.');
}
