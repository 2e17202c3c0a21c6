// What calls, edits and the passing of time do to a monitor (docs/development/design/on-call.md).

import type { Time } from '../../../chat/context/types.js';
import { heartbeatLimits } from '../../../model/content/monitors.js';
import type { HeartbeatChange, HeartbeatState } from '../../../model/content/monitors.js';
import type { HeartbeatRecord, Outage } from './tables.js';

/** Milliseconds after a stored call in which equal calls aren't stored. Each deadline is enforced this much later. */
export const callResolution = 5_000;
/** Milliseconds that a new monitor waits at least, so that it doesn't page while somebody sets up its job. */
const setupTime = 3_600_000;

/** Minimum milliseconds between two checks of a monitor that is down, so that it costs few writes. */
const minRecheckInterval = 300_000;

export const noOutage: Outage = { cause: '', downTime: 0, upTime: 0, lastSeenTime: 0, report: 'due' };

export function isDown({ cause, upTime }: Outage): boolean {
  return cause !== '' && upTime === 0;
}

/** Milliseconds from now to the next expected call. */
export function waitOf(monitor: Pick<HeartbeatRecord, 'periodSeconds' | 'lastCallTime'>): number {
  return Math.max(monitor.periodSeconds * 1_000, monitor.lastCallTime === 0 ? setupTime : 0);
}

/** Undefined unless the monitor expects a call. */
export function deadlineOf(monitor: HeartbeatRecord): Time | undefined {
  const expects = !isDown(monitor) && (monitor.state === 'waiting' || monitor.state === 'called');
  return expects ? monitor.expectTime + monitor.graceSeconds * 1_000 : undefined;
}

export function stateOf(monitor: HeartbeatRecord, now: Time): HeartbeatState {
  if (isDown(monitor)) return 'down';
  if (monitor.state !== 'called') return monitor.state === 'waiting' ? 'waiting' : 'paused';
  return now > monitor.expectTime + callResolution || monitor.excuses > 0 ? 'late' : 'up';
}

/** Undefined if the stored monitor already says as much. */
export function afterCall(
  monitor: HeartbeatRecord,
  now: Time,
  hasFailed: boolean,
): HeartbeatRecord | undefined {
  const isRecent = Math.abs(now - monitor.lastCallTime) < callResolution;
  if (monitor.state === 'paused') return isRecent ? undefined : { ...monitor, lastCallTime: now };
  if (isRecent && monitor.state === 'called' && isDown(monitor) === hasFailed) return undefined;
  const changed = hasFailed ? withOutage(monitor, 'failed', now) : withoutOutage(monitor, now);
  const expectTime = now + monitor.periodSeconds * 1_000;
  // Posting the alert again pages only if a person has resolved it.
  const report = hasFailed && changed.report === 'posted' ? 'due' : changed.report;
  return { ...changed, report, state: 'called', lastCallTime: now, expectTime, excuses: 0 };
}

export function afterEdit(before: HeartbeatRecord, change: HeartbeatChange, now: Time): HeartbeatRecord {
  const {
    name = before.name,
    periodSeconds = before.periodSeconds,
    graceSeconds = before.graceSeconds,
  } = change;
  const monitor = { ...before, name, periodSeconds, graceSeconds };
  const { paused = before.state === 'paused' } = change;
  if (paused) return { ...withoutOutage(monitor, now), state: 'paused' };
  const isRetimed = periodSeconds !== before.periodSeconds;
  if (before.state === 'paused' || (isRetimed && before.state === 'waiting'))
    return { ...monitor, state: 'waiting', expectTime: now + waitOf(monitor), excuses: 0 };
  if (!isRetimed) return monitor;
  // A shorter period must not page before the job has had a chance to follow it.
  const next = before.lastCallTime + waitOf(monitor);
  return { ...monitor, expectTime: next > now ? next : now + waitOf(monitor) };
}

/** Undefined if nothing is due. `upSince`: since when calls could arrive without an interruption. */
export function afterTime(monitor: HeartbeatRecord, now: Time, upSince: Time): HeartbeatRecord | undefined {
  if (isDown(monitor)) return withNextBeat(monitor, now);
  const deadline = deadlineOf(monitor);
  if (deadline === undefined) return undefined;
  const { expectTime, excuses } = monitor;
  // Only a clock that was ahead can have stored this. It must not silence the monitor.
  if (expectTime > now + 2 * waitOf(monitor) + callResolution)
    return { ...monitor, expectTime: now + waitOf(monitor) };
  if (now < deadline + callResolution) return undefined;
  const period = monitor.periodSeconds * 1_000;
  // A job's calls can be as early as they can be late. Before its first call, its rhythm is unknown.
  const lead = monitor.state === 'waiting' ? period : Math.min(monitor.graceSeconds * 1_000, period / 2);
  const lostBeats = Math.ceil((upSince - (expectTime - lead)) / period);
  if (lostBeats > 0 && excuses < heartbeatLimits.maxExcuses)
    return { ...monitor, expectTime: expectTime + lostBeats * period, excuses: excuses + 1 };
  return withNextBeat(withOutage(monitor, lostBeats > 0 ? 'unsure' : 'missed', now), now);
}

/** A monitor that is down keeps its rhythm. Undefined until it misses the beat that it expects. */
function withNextBeat(monitor: HeartbeatRecord, now: Time): HeartbeatRecord | undefined {
  const { expectTime, periodSeconds, graceSeconds } = monitor;
  const interval = Math.max(periodSeconds * 1_000, minRecheckInterval);
  // As in `afterTime`, for a clock that was ahead.
  if (expectTime > now + 2 * interval) return { ...monitor, expectTime: now + interval };
  const overdue = now - (expectTime + graceSeconds * 1_000 + callResolution);
  if (overdue < 0) return undefined;
  return { ...monitor, expectTime: expectTime + (Math.floor(overdue / interval) + 1) * interval };
}

export function withoutOutage(monitor: HeartbeatRecord, now: Time): HeartbeatRecord {
  return isDown(monitor) ? { ...monitor, upTime: now } : monitor;
}

function withOutage(monitor: HeartbeatRecord, cause: Outage['cause'], now: Time): HeartbeatRecord {
  if (isDown(monitor)) return monitor;
  const outage = { ...noOutage, cause, downTime: now, lastSeenTime: monitor.lastCallTime };
  return { ...monitor, ...outage, outages: monitor.outages + 1 };
}
