import { ClockState, NodeHealth } from '../../../api/holdfast/v1/cluster_pb.js';
import { respondingNodes, type CheckContext } from '../check-context.js';
import { orOk, skipped, warning, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

/** Milliseconds, as between running nodes. */
const tolerance = 2_000;
const useNtp = 'Turn on NTP on the machine with the wrong clock: run "timedatectl set-ntp true".';

/** Running nodes report wrong clocks as conditions. Otherwise, compares this machine's clock with the others' Raft ports. */
export async function checkClocks(context: CheckContext): Promise<Finding[]> {
  const status = await context.status;
  const nodes = respondingNodes(status).filter(
    ({ clockState, health }) =>
      clockState !== ClockState.UNSPECIFIED &&
      (clockState !== ClockState.UNCONFIRMED || health === NodeHealth.HEALTHY),
  );
  if (nodes.length > 0)
    return orOk(
      [],
      nodes.length > 1
        ? `The clocks on ${nodes.map(({ id }) => id).join(', ')} are in sync.`
        : 'The clock has not jumped.',
    );
  const raft = await context.raft;
  const offsets = (raft instanceof Unavailable ? [] : [...raft]).flatMap(([id, response]) =>
    response === 'forming' ? [] : [{ id, offset: response.clockOffset }],
  );
  if (offsets.length === 0)
    return [
      skipped('Not checked', status instanceof Unavailable ? status.reason : 'no other node is responding'),
    ];
  const findings = offsets
    .filter(({ offset }) => Math.abs(offset) > tolerance)
    .map(({ id, offset }) =>
      warning('CLOCK_OFF', `The clock on ${id} is ${describe(offset)} this machine's clock.`, useNtp),
    );
  return orOk(findings, `This machine's clock is in sync with ${offsets.map(({ id }) => id).join(', ')}.`);
}

function describe(offset: number): string {
  return `${Math.round(Math.abs(offset) / 1_000).toLocaleString('en-US')} s ${offset < 0 ? 'behind' : 'ahead of'}`;
}
