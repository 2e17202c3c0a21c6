// When a server notifies the operators of an outage, reminds them, retries, and says that it is over. The state is saved
// after each attempt, so a server that keeps restarting follows the same schedule as one that keeps running.
import { z } from 'zod';
import { hour, minute } from '../../platform/time/durations.js';
import { backOffDelay } from '../../platform/retry/back-off.js';

const reminderDelays = [hour, 4 * hour, 24 * hour] as const;
const retryDelays = { first: 5_000, longest: 15 * minute };
/** How long a server must work before the outage is over. It grows with each relapse, so flapping causes few alerts. */
const recoveryDelays = [30_000, 10 * minute, hour] as const;
/** An outage that begins this soon after the last one has ended is a relapse. */
const relapseWindow = 2 * hour;
/** Failed attempts after which the notification of the end is given up. */
const maxEndAttempts = 12;

/** Times are milliseconds since 1970. Recipients are given by `Recipient.id`. */
export const outageSchema = z.object({
  version: z.literal(1),
  since: z.number(),
  /** The problems that notifications have named so far. */
  problems: z.array(z.string()),
  reminders: z.number(),
  relapses: z.number(),
  isOver: z.boolean(),
  /** The recipients who have been notified of the outage, and not yet of its end. */
  notified: z.array(z.string()),
  /** The current notification. */
  alert: z.object({
    time: z.number(),
    /** Like `time`, but it grows even if the clock is set back. Devices show only a number that they have not seen. */
    seq: z.number(),
    /** The recipients who need no further attempt. */
    done: z.array(z.string()),
    failures: z.number(),
    attemptTime: z.number(),
  }),
});

export type Outage = Readonly<z.infer<typeof outageSchema>>;

/** `rejected`: another attempt would not help. `skipped`: the notification is not worth this method. */
export type Delivery = 'accepted' | 'rejected' | 'skipped' | 'failed';

/** Begins a notification if the outage or one of its problems is new, or a reminder is due. */
export function withProblems(last: Outage | undefined, problems: readonly string[], now: number): Outage {
  if (!last || last.isOver) {
    const relapses = last && elapsed(last.alert.time, now) < relapseWindow ? last.relapses + 1 : 0;
    return {
      version: 1,
      since: now,
      problems: [...problems],
      reminders: 0,
      relapses,
      isOver: false,
      notified: last?.notified ?? [],
      alert: nextAlert(last, now),
    };
  }
  const added = problems.filter((one) => !last.problems.includes(one));
  if (added.length > 0)
    return { ...last, problems: [...last.problems, ...added], alert: nextAlert(last, now) };
  if (elapsed(last.alert.time, now) < backOffDelay(last.reminders, reminderDelays)) return last;
  return { ...last, reminders: last.reminders + 1, alert: nextAlert(last, now) };
}

/** Begins the notification of the end, once the server has worked for long enough. */
export function withRecovery(last: Outage, workingSince: number, now: number): Outage {
  if (last.isOver || elapsed(workingSince, now) < backOffDelay(last.relapses, recoveryDelays)) return last;
  return { ...last, isOver: true, alert: nextAlert(last, now) };
}

/** Whether to send the current notification to this recipient now. */
export function isDue({ isOver, notified, alert }: Outage, recipient: string, now: number): boolean {
  if (alert.done.includes(recipient)) return false;
  if (isOver && (!notified.includes(recipient) || alert.failures >= maxEndAttempts)) return false;
  return (
    alert.failures === 0 || elapsed(alert.attemptTime, now) >= backOffDelay(alert.failures - 1, retryDelays)
  );
}

/** Records an attempt, by recipient. */
export function withDeliveries(last: Outage, deliveries: ReadonlyMap<string, Delivery>, now: number): Outage {
  const having = (result: Delivery): string[] =>
    [...deliveries.keys()].filter((id) => deliveries.get(id) === result);
  const done = [...last.alert.done, ...having('accepted'), ...having('rejected'), ...having('skipped')];
  const notified = last.isOver
    ? last.notified.filter((id) => !done.includes(id))
    : [...new Set([...last.notified, ...having('accepted')])];
  const failures = having('failed').length > 0 ? last.alert.failures + 1 : 0;
  return { ...last, notified, alert: { ...last.alert, done, failures, attemptTime: now } };
}

function nextAlert(last: Outage | undefined, now: number): Outage['alert'] {
  const seq = Math.max(Math.floor(now), (last?.alert.seq ?? 0) + 1);
  return { time: now, seq, done: [], failures: 0, attemptTime: 0 };
}

/** A clock that was set back must not postpone an alert until it has caught up. */
function elapsed(since: number, now: number): number {
  return Math.abs(now - since);
}
