// Texts that the other clients share, with their released wording for piped output.
import { faultTolerance } from '../../client/display-text/fault-tolerance.js';
import { readersText } from '../../client/display-text/readers-text.js';
import { durationText, retentionText } from '../../client/display-text/retention-text.js';
import type { LostMessage } from '../../client/rewind/find-lost.js';
import { lostDetails } from '../../client/rewind/lost-text.js';
import type { ClusterStatus, Group, Readers } from '../../client/types.js';
import { terminalOr } from './terminal-or.js';

export function faultToleranceLine(status: ClusterStatus): string {
  return terminalOr(faultTolerance(status), pipedFaultTolerance(status));
}

function pipedFaultTolerance({
  nodes,
  faultsToleratedNow: now,
  faultsToleratedMax: max,
}: ClusterStatus): string {
  if (nodes.length === 1) return 'A single server, which tolerates no failure.';
  if (!nodes.some(({ health }) => health === 'healthy'))
    return 'This node reaches no majority: until it does, nothing can be written or read through it.';
  return `Any ${max} ${max === 1 ? 'node' : 'nodes'} may fail when all are up; now ${now === 0 ? 'no' : now} more may.`;
}

export function readersLine(readers: Readers): string {
  const text = readersText(readers);
  if (readers.withheld)
    return terminalOr(
      text,
      'Not available: the group shows no readers of this message, or you hide what you read.',
    );
  return readers.count === 0 ? terminalOr(text, 'Nobody yet, as far as it is shown.') : text;
}

export function retentionCell(group: Group): string {
  const { retentionDays = 0, retentionFixed } = group;
  const text = retentionText(group);
  if (retentionDays === 0 || !retentionFixed) return text;
  return terminalOr(text, `${durationText(retentionDays)}, as an administrator has set`);
}

export function lostDetailsLine(message: LostMessage): string {
  return terminalOr(
    lostDetails(message),
    lostDetails(message, {
      conversation: 'Its conversation is lost too.',
      original: 'The forwarded message is lost too.',
      thread: 'Its thread is lost, so it goes to the conversation.',
      quote: 'The message that it replied to is lost.',
      files: 'Add its files again yourself:',
      urgency: 'It is over an hour old, so it will not be urgent again.',
    }),
  );
}
