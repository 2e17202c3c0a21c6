// What follows when an attempt has reached nobody (G16): the next step, then the channel's owners, then a notice.
import {
  nextStepTime,
  noticeStep,
  ownersStep,
  waitingIn,
  type EscalationRecord,
  type Reach,
  type StoredAttempt,
} from '../../tables/urgent-tables.js';
import type { Verdict } from './message-operations.js';

const reaches: readonly Reach[] = ['none', 'app', 'delivered'];

export function isRepeat({ step, number, afterStep }: StoredAttempt): boolean {
  return step === 0 && number > 1 && afterStep === undefined;
}

/** An app counts only while it stays open: the person may have closed the laptop just before it would have rung. */
export function reachAfter(row: EscalationRecord, attempt: StoredAttempt, verdict: Verdict): Reach {
  if (verdict.lateStep !== undefined) return verdict.reach;
  const { reach = 'none' } = row;
  const isLost = reach === 'app' && isRepeat(attempt) && verdict.outcome !== undefined;
  return isLost || reaches.indexOf(verdict.reach) > reaches.indexOf(reach) ? verdict.reach : reach;
}

/** Whether the escalation waits for this attempt. Otherwise a later one has taken its place, or somebody has the message. */
export function dependsOn(row: EscalationRecord, attempt: StoredAttempt): boolean {
  const { fallback = 'none' } = row;
  if (fallback === 'notice' || (attempt.step === 0 && row.acknowledged.length > 0)) return false;
  if (attempt.step === ownersStep) return true;
  if (!isRepeat(attempt))
    return fallback === 'none' && (attempt.afterStep ?? attempt.step) === row.stepsBegun;
  const isUndecided = row.begun.some(({ step, isJudged }) => step > 0 && !isJudged);
  return row.reach !== 'delivered' && attempt.number === row.lastAttempt && !isUndecided;
}

/** The later steps keep their distances from each other. */
export function fallThrough(
  row: EscalationRecord,
  { time, owners }: Pick<Verdict, 'time' | 'owners'>,
): EscalationRecord {
  const stepTime = nextStepTime(row);
  if (stepTime !== undefined) return { ...row, shift: (row.shift ?? 0) + Math.max(0, stepTime - time) };
  const pagesOwners = row.fallback !== 'owners' && owners.some((one) => !row.acknowledged.includes(one));
  const known = new Set([...waitingIn(row), ...row.acknowledged]);
  const number = row.lastAttempt + 1;
  return {
    ...row,
    fallback: pagesOwners ? 'owners' : 'notice',
    lastAttempt: number,
    begun: [...row.begun, { number, step: pagesOwners ? ownersStep : noticeStep, dueTime: time }],
    added: pagesOwners ? [...row.added, ...owners.filter((one) => !known.has(one))] : row.added,
  };
}
