import { NodeHealth } from '../../../api/holdfast/v1/cluster_pb.js';
import type { CheckContext } from '../check-context.js';
import { orOk, skipped, warning } from '../finding.js';
import type { Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

/** The settings that differ between the running nodes. */
export async function checkSettings({ status }: CheckContext): Promise<Finding[]> {
  const known = await status;
  if (known instanceof Unavailable) return [skipped('Not checked', known.reason)];
  const findings = known.nodes.flatMap(({ id, differingSettings }) =>
    differingSettings.map(({ key, nodeIds }) =>
      warning(
        'SETTING_DIFFERS',
        `The ${key} setting on ${id} differs from the one on ${nodeIds.join(', ')}.`,
        'Use the same value on all nodes, then restart the nodes you changed, one at a time.',
      ),
    ),
  );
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
        : 'the node has not compared settings yet, or runs version 0.3.0 or older';
    findings.push(skipped(`Settings on ${id}`, why));
  }
  return orOk(findings, 'The shared settings are the same on all nodes.');
}
