import { NodeHealth, type Node } from '../../../api/holdfast/v1/cluster_pb.js';
import type { CheckContext } from '../check-context.js';
import { orOk, skipped, warning, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

/** Whether each node has its copies of files and of packed messages. */
export async function checkCopies({ config, status }: CheckContext): Promise<Finding[]> {
  const known = await status;
  if (known instanceof Unavailable) return [skipped('Not checked', known.reason)];
  const usesBucket = config.files.s3?.retire === false;
  const advice =
    "The node copies the missing data automatically. Do not erase or replace any node's disk until the copying is done. " +
    "If the amount of missing data does not go down, check the node's ports, free space and log.";
  const findings = known.nodes.flatMap((node) => {
    const { id, underReplicatedFiles: files, underReplicatedPacks: packs, missingFileBytes } = node;
    if (node.health === NodeHealth.UNREACHABLE)
      return [skipped(`File copies on ${id}`, 'the node is unreachable')];
    if (node.checkingCopies)
      return [skipped(`File copies on ${id}`, 'the node is still checking its files after starting')];
    // Missing copies are a condition.
    return files + packs === 0 && missingFileBytes > 0n
      ? [
          warning(
            'COPIES_MISSING',
            `${id} still has to copy ${missingFileBytes.toLocaleString('en-US')} bytes of files.`,
            advice,
          ),
        ]
      : [];
  });
  return orOk(
    [...findings, ...suspectLoss(known.nodes)],
    usesBucket ? 'No node has files left to move to the bucket.' : 'Every node has its copies of all files.',
  );
}

/** Nodes report only numbers, so each may also lack something else that it is about to copy. */
function suspectLoss(nodes: readonly Node[]): Finding[] {
  const allLack = (kind: 'underReplicatedFiles' | 'underReplicatedPacks') =>
    nodes.every((node) => node.health !== NodeHealth.UNREACHABLE && node[kind] > 0);
  if (!allLack('underReplicatedFiles') && !allLack('underReplicatedPacks')) return [];
  return [
    warning(
      'COPIES_MAY_BE_LOST',
      'Every node is missing copies, so some files or old messages may be lost.',
      'If the nodes can reach each other and the number of missing copies does not go down, see "Lost files and packs" in docs/admin/failures.md.',
    ),
  ];
}
