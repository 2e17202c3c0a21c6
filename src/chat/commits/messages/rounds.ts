// A policy can run its steps several times. A round starts the escalation's row afresh, but belongs to the same opening,
// so the buttons and links of earlier rounds still acknowledge the message.
import { urgentLimits } from '../../../model/content/urgent.js';
import type { Time } from '../../context/types.js';
import type { PolicyRecord } from '../../tables/policy-tables.js';
import { waitingIn, type EscalationRecord, type Rounds } from '../../tables/urgent-tables.js';

/** The rounds of a new opening. Undefined if the policy runs once. */
export function roundsOf({
  repeats,
  repeatAfterSeconds,
}: Pick<PolicyRecord, 'repeats' | 'repeatAfterSeconds'>): Rounds | undefined {
  if (!repeats || repeatAfterSeconds === undefined) return undefined;
  return { left: repeats, afterSeconds: repeatAfterSeconds, time: 0, isLater: false };
}

/** The row at the start of its next round. `kept`: the people whom steps have added, and who go on ringing. */
export function nextRound(row: EscalationRecord, time: Time, kept: readonly number[]): EscalationRecord {
  const { rounds, steps, repeatSeconds } = row;
  const delay = steps[0]?.afterSeconds ?? 0;
  const added = row.added.filter((one) => kept.includes(one));
  const isSilent = waitingIn({ ...row, added }).length === 0;
  // A step without delay notifies the same people.
  const begun =
    delay === 0 || isSilent ? [] : [{ number: row.lastAttempt + 1, step: 0, dueTime: time, afterStep: 0 }];
  // The clock may have been set back.
  const startTime = Math.max(time, row.startTime + 1);
  return {
    ...row,
    startTime,
    stepsBegun: 0,
    repeatsLeft: urgentLimits.maxRepeats,
    // An earlier repeat would reach nobody, and fall through.
    repeatTime: time + (isSilent ? delay : repeatSeconds) * 1_000,
    lastAttempt: row.lastAttempt + begun.length,
    begun,
    added,
    shift: startTime - time,
    reach: 'none',
    fallback: 'none',
    ownersTime: 0,
    excused: [],
    rounds: rounds && { ...rounds, left: rounds.left - 1, time: 0, isLater: true },
  };
}
