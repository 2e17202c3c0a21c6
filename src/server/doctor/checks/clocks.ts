import { ClockState, NodeHealth } from '../../../api/holdfast/v1/cluster_pb.js';
import type { Node } from '../../../api/holdfast/v1/cluster_pb.js';
import { respondingNodes } from '../check-context.js';
import type { CheckContext } from '../check-context.js';
import { failure, orOk, skipped, warning } from '../finding.js';
import type { Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

/** Milliseconds, as between running nodes. */
const tolerance = 2_000;
const useNtp = 'Turn on NTP on the machine with the wrong clock: run "timedatectl set-ntp true".';

/** What the nodes say of their clocks. Without that, compares this machine's clock with the others' Raft ports. */
export async function checkClocks(context: CheckContext): Promise<Finding[]> {
  const status = await context.status;
  const nodes = respondingNodes(status).filter(
    ({ clockState, health }) =>
      clockState !== ClockState.UNSPECIFIED &&
      (clockState !== ClockState.UNCONFIRMED || health === NodeHealth.HEALTHY),
  );
  if (nodes.length > 0)
    return orOk(
      nodes.flatMap(judge),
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

function judge({ id, clockState, clockOffsetMs }: Node): Finding[] {
  const offset = describe(Number(clockOffsetMs));
  if (clockState === ClockState.OUTVOTED)
    return [warning('CLOCK_OFF', `The clock on ${id} is ${offset} the clocks on most nodes.`, useNtp)];
  if (clockState === ClockState.UNCONFIRMED)
    return [
      warning(
        'CLOCK_UNCONFIRMED',
        `${id} will not delete expired data until a majority of the nodes confirms that its clock is correct.`,
        useNtp,
      ),
    ];
  return clockState === ClockState.JUMPED
    ? [
        failure(
          'CLOCK_JUMPED',
          `The clock on ${id} has jumped and is ${offset} the expected time.`,
          'Correct the clock. If it is already correct, run "holdfast admin confirm-date YYYY-MM-DD".',
        ),
      ]
    : [];
}

function describe(offset: number): string {
  return `${Math.round(Math.abs(offset) / 1_000).toLocaleString('en-US')} s ${offset < 0 ? 'behind' : 'ahead of'}`;
}
