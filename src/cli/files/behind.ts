import { printable } from '../../client/display-text/printable.js';
import type { Behind } from '../../operations/operator/data-source.js';

export function behindWarning({ nodeId, lastWriteTime, salvaged, insteadOf, intactNodes }: Behind): string {
  const cause = salvaged
    ? `the data on ${nodeId} is damaged (${salvaged.detail}). ${salvaged.loss}`
    : insteadOf === undefined
      ? `${nodeId} is stopped or can't reach a majority of the cluster, so its data may be out of date.`
      : `the data on ${insteadOf} is damaged, so the data from ${nodeId} was used instead. That data may be out of date.`;
  const time = `Its last write was at ${new Date(lastWriteTime).toISOString()}, and later changes may be missing.`;
  const advice =
    intactNodes.length > 0 ? ` Also run this command on an intact node: ${intactNodes.join(', ')}.` : '';
  return printable(`Warning: ${cause} ${time}${advice}`);
}

/** Fields for --json; none for data that a majority has confirmed. */
export function behindJson(behind: Behind | undefined): object {
  if (!behind) return {};
  const { nodeId, lastWriteTime, salvaged, insteadOf, intactNodes } = behind;
  return {
    may_be_behind: true,
    last_write_time: new Date(lastWriteTime).toISOString(),
    ...(insteadOf !== undefined && { source: nodeId }),
    ...(salvaged && { salvaged, intact_nodes: intactNodes }),
  };
}
