import type { Call, History } from '../history/history.js';
import type { Findings } from './violation.js';

/** Milliseconds by which the service's time may differ from the true time. Wrong clocks are off by minutes at least. */
export const clockTolerance = 10_000;

type Finding = readonly [call: Pick<Call, 'id' | 'start'>, kind: string, what: string];

/**
 * Checks G13 in a round that has recorded the true time, because only a minority of its clocks was wrong. deletions.ts
 * finds erased messages, and sessions.ts deleted sessions.
 */
export function checkClocks(history: History, findings: Findings): void {
  const note = history.notes.find(({ trueTime }) => trueTime !== undefined);
  if (note?.trueTime === undefined) return;
  // A moment of the history plus `origin` is the true time.
  const origin = note.trueTime - note.at;
  const all = [...lockouts(history), ...wrongDates(history, origin), ...wrongSchedules(history, origin)];
  for (const [{ id, start }, kind, what] of all)
    findings.add({ promise: 'G13', kind, what: `${id} ${what}`, at: start });
}

function* lockouts({ calls }: History): Generator<Finding> {
  for (const call of calls)
    if (call.reason === 'SESSION_EXPIRED')
      yield [call, 'locked-out', 'was told that its new session has expired'];
}

function* wrongDates(history: History, origin: number): Generator<Finding> {
  // A repeated send returns the message of an earlier attempt.
  const firstAttempts = new Map<string, number>();
  for (const call of history.of('send')) {
    const { request, result, start, end } = call;
    const key = `${request.account} ${request.clientMessageId}`;
    const first = firstAttempts.get(key) ?? start;
    firstAttempts.set(key, first);
    if (!result.message) continue;
    const dated = result.message.createTime - origin;
    if (dated < first - clockTolerance || dated > end + clockTolerance)
      yield [
        call,
        'message-time',
        `has sent a message dated ${Math.round((dated - end) / 1_000)} s from the true time`,
      ];
  }
}

function* wrongSchedules(history: History, origin: number): Generator<Finding> {
  const [look] = history.of('lookAtScheduled');
  const { arrived = [], tooLate = [] } = look?.result ?? {};
  for (const call of [...history.of('schedule'), ...history.of('reschedule')]) {
    const { op, id, text, sendTime = -Infinity } = call.request;
    const earliest = sendTime - clockTolerance;
    if (call.reason === 'SCHEDULED_TIME_INVALID' && origin + call.end < earliest)
      yield [call, 'scheduled-time', 'was refused a time in the near future'];
    if (op === 'schedule' && tooLate.includes(id))
      yield [call, 'scheduled-dropped', 'has scheduled a message that was dropped as overdue'];
    const message = arrived.find((one) => one.text === text);
    // The message's own time may come from the wrong clock.
    if (look && message && Math.min(message.createTime ?? Infinity, origin + look.end) < earliest)
      yield [call, 'scheduled-early', 'has scheduled a message that arrived before its time'];
  }
}
