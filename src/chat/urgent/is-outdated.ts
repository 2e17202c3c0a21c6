import type { Rewind } from '../../model/rewind.js';
import type { ChatContext } from '../context/chat-context.js';
import { confirmedTime } from '../context/confirmed-time.js';
import { dueTimeOf, type EscalationRecord } from '../tables/urgent-tables.js';

const maxGap = 3_600_000;

/** Whether a rewind has brought back an escalation that has probably ended in the lost time. */
export function isOutdated(context: ChatContext, row: EscalationRecord, rewind: Rewind | undefined): boolean {
  if (!rewind) return false;
  const { keptUntil, reopenedAt } = rewind;
  // The service may also start long after the restore.
  const gap = Math.max(reopenedAt - keptUntil, confirmedTime(context) - dueTimeOf(row));
  return row.startTime <= keptUntil && gap > maxGap;
}

/** The same for a reopening that was planned at `endTime`. One that is not long overdue still pages. */
export function isOutdatedReopening(
  context: ChatContext,
  endTime: number,
  dueTime: number,
  rewind: Rewind | undefined,
): boolean {
  return rewind !== undefined && endTime <= rewind.keptUntil && confirmedTime(context) - dueTime > maxGap;
}
