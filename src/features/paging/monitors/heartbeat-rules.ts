// What calls, edits and the passing of time do to a monitor (docs/development/design/on-call.md).

import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import {
  heartbeatLimits,
  type HeartbeatChange,
  type HeartbeatState,
} from '../../../model/content/monitors.js';
import { cronPeriodOf, nextRun } from './cron-schedule.js';
import { monitorReasons } from './reasons.js';
import type { HeartbeatRecord, Outage } from './tables.js';

/** Milliseconds after a stored call in which equal calls aren't stored. Each deadline is enforced this much later. */
export const callResolution = 5_000;
/** Milliseconds that a new monitor waits at least, so that it doesn't page while somebody sets up its job. */
const setupTime = 3_600_000;

/** Minimum milliseconds between two checks of a monitor that is down, so that it costs few writes. */
const minRecheckInterval = 300_000;
/** Milliseconds by which the clock of a cron job may be ahead. A call this early counts for the coming run. */
const cronLead = 30_000;

/** What a job reports. 'ignored' changes nothing. `exitCode` 0: unknown. */
export type HeartbeatCall = {
  readonly kind: 'alive' | 'failed' | 'started' | 'ignored';
  readonly exitCode?: number;
  readonly log?: string;
};

type Schedule = Pick<HeartbeatRecord, 'periodSeconds' | 'cron' | 'timeZone'>;

export const noOutage: Outage = {
  cause: '',
  downTime: 0,
  upTime: 0,
  lastSeenTime: 0,
  report: 'due',
  exitCode: 0,
  log: '',
};

export function isDown({ cause, upTime }: Outage): boolean {
  return cause !== '' && upTime === 0;
}

/** When the next call is due, for a monitor that begins to wait now. */
export function firstExpectTime(monitor: Schedule & Pick<HeartbeatRecord, 'lastCallTime'>, now: Time): Time {
  const minWait = monitor.lastCallTime === 0 ? setupTime : 0;
  if (monitor.cron !== '') return nextRun(monitor, now + Math.max(minWait, cronLead));
  return now + Math.max(monitor.periodSeconds * 1_000, minWait);
}

/** Undefined unless the monitor expects a call. */
export function deadlineOf(monitor: HeartbeatRecord): Time | undefined {
  const { state, expectTime, startTime, graceSeconds } = monitor;
  if (isDown(monitor) || (state !== 'waiting' && state !== 'called')) return undefined;
  return Math.min(expectTime, startTime || Infinity) + graceSeconds * 1_000;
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
  { kind, exitCode = 0, log = '' }: HeartbeatCall,
): HeartbeatRecord | undefined {
  if (kind === 'ignored') return undefined;
  // The first start counts, so a job that keeps starting and never ends can't postpone its deadline.
  if (kind === 'started')
    return monitor.startTime === 0 && deadlineOf(monitor) !== undefined
      ? { ...monitor, startTime: now }
      : undefined;
  const hasFailed = kind === 'failed';
  const isRecent = Math.abs(now - monitor.lastCallTime) < callResolution;
  if (monitor.state === 'paused') return isRecent ? undefined : { ...monitor, lastCallTime: now };
  if (isRecent && monitor.state === 'called' && monitor.startTime === 0 && isDown(monitor) === hasFailed)
    return undefined;
  const changed = hasFailed
    ? { ...withOutage(monitor, 'failed', now), exitCode, log }
    : withoutOutage(monitor, now);
  const called = { ...changed, state: 'called', lastCallTime: now, startTime: 0, excuses: 0 } as const;
  // Posting the alert again pages only if a person has resolved it.
  const report = hasFailed && changed.report === 'posted' ? 'due' : changed.report;
  return { ...called, report, expectTime: firstExpectTime(called, now) };
}

/** For a success or a failure that was refused at `time`. Undefined if it says nothing about the monitor anymore. */
export function afterLateCall(
  monitor: HeartbeatRecord,
  time: Time,
  now: Time,
  call: HeartbeatCall,
): HeartbeatRecord | undefined {
  // A failure that followed a stored one closely wasn't stored.
  if (time <= monitor.lastCallTime + (isDown(monitor) ? callResolution : 0)) return undefined;
  const after = afterCall(monitor, Math.min(time, now), call);
  const deadline = after && deadlineOf(after);
  if (!after || deadline === undefined) return after;
  if (isDown(monitor)) return deadline > now ? { ...after, upTime: now } : undefined;
  return {
    ...after,
    startTime: monitor.startTime > time ? monitor.startTime : 0,
    // The monitor may have been resumed or excused since.
    expectTime: after.expectTime > now ? after.expectTime : Math.max(after.expectTime, monitor.expectTime),
  };
}

/** Throws HEARTBEAT_CRON_INVALID. */
export function scheduleAfter(before: Schedule, change: HeartbeatChange): Schedule {
  const { periodSeconds = before.periodSeconds, timeZone = before.timeZone } = change;
  // Only a changed period replaces the cron line.
  const line = change.cron ?? (periodSeconds === before.periodSeconds ? before.cron : '');
  const cron = line.trim().replace(/\s+/g, ' ');
  if (cron === '') return { periodSeconds, cron, timeZone: '' };
  const isSame = cron === before.cron && timeZone === before.timeZone;
  const longest = isSame ? before.periodSeconds : cronPeriodOf(cron, timeZone);
  if (longest === undefined) throw new ChatError(monitorReasons.HEARTBEAT_CRON_INVALID);
  return { periodSeconds: longest, cron, timeZone };
}

/** Throws HEARTBEAT_CRON_INVALID. */
export function afterEdit(before: HeartbeatRecord, change: HeartbeatChange, now: Time): HeartbeatRecord {
  const { name = before.name, graceSeconds = before.graceSeconds } = change;
  const monitor = { ...before, ...scheduleAfter(before, change), name, graceSeconds };
  const { paused = before.state === 'paused' } = change;
  if (paused) return { ...withoutOutage(monitor, now), state: 'paused', startTime: 0 };
  const isRetimed = (['periodSeconds', 'cron', 'timeZone'] as const).some(
    (one) => monitor[one] !== before[one],
  );
  if (before.state === 'paused' || (isRetimed && before.state === 'waiting'))
    return { ...monitor, state: 'waiting', expectTime: firstExpectTime(monitor, now), excuses: 0 };
  if (!isRetimed) return monitor;
  // A shorter period must not page before the job has had a chance to follow it.
  const next = firstExpectTime(monitor, before.lastCallTime);
  return { ...monitor, expectTime: next > now ? next : firstExpectTime(monitor, now) };
}

/** Undefined if nothing is due. `upSince`: since when calls could arrive without an interruption. */
export function afterTime(monitor: HeartbeatRecord, now: Time, upSince: Time): HeartbeatRecord | undefined {
  if (isDown(monitor)) return withNextBeat(monitor, now);
  const deadline = deadlineOf(monitor);
  if (deadline === undefined) return undefined;
  const { expectTime, startTime, excuses } = monitor;
  if (now < deadline + callResolution) {
    const wait = Math.max(monitor.periodSeconds * 1_000, monitor.lastCallTime === 0 ? setupTime : 0);
    // Only a clock that was ahead can have stored this. It must not silence the monitor.
    const isTooFar = expectTime > now + 2 * wait + callResolution;
    return isTooFar ? expectingSooner(monitor, firstExpectTime(monitor, now)) : undefined;
  }
  if (isExcusable(monitor, upSince))
    return {
      ...monitor,
      expectTime: beatAfterDowntime(monitor, upSince),
      startTime: 0,
      excuses: excuses + 1,
    };
  const cause = mayHaveLostCall(monitor, upSince) ? 'unsure' : startTime > 0 ? 'unfinished' : 'missed';
  const down = withOutage(monitor, cause, now);
  return withNextBeat(down, now) ?? down;
}

/** Whether Holdfast's downtime excuses the call that the monitor expects, if that call doesn't come. */
export function isExcusable(monitor: HeartbeatRecord, upSince: Time): boolean {
  const hasExcuse = deadlineOf(monitor) !== undefined && monitor.excuses < heartbeatLimits.maxExcuses;
  return hasExcuse && mayHaveLostCall(monitor, upSince);
}

function mayHaveLostCall(monitor: HeartbeatRecord, upSince: Time): boolean {
  return upSince > (monitor.startTime || monitor.expectTime - leadOf(monitor));
}

/** Milliseconds by which a call can be early. */
function leadOf({ cron, state, periodSeconds, graceSeconds }: HeartbeatRecord): number {
  if (cron !== '') return cronLead;
  // A job's calls can be as early as they can be late. Before its first call, its rhythm is unknown.
  return 1_000 * (state === 'waiting' ? periodSeconds : Math.min(graceSeconds, periodSeconds / 2));
}

/** The first beat whose call can't have been lost. */
function beatAfterDowntime(monitor: HeartbeatRecord, upSince: Time): Time {
  const { expectTime, periodSeconds, cron } = monitor;
  const earliest = upSince + leadOf(monitor);
  if (earliest <= expectTime) return expectTime;
  if (cron !== '') return nextRun(monitor, earliest);
  const period = periodSeconds * 1_000;
  return expectTime + Math.ceil((earliest - expectTime) / period) * period;
}

/** A monitor that is down keeps its rhythm. Undefined until it misses the beat that it expects. */
function withNextBeat(monitor: HeartbeatRecord, now: Time): HeartbeatRecord | undefined {
  const { expectTime, periodSeconds, graceSeconds, cron } = monitor;
  const interval = Math.max(periodSeconds * 1_000, minRecheckInterval);
  // As in `afterTime`, for a clock that was ahead.
  if (expectTime > now + 2 * interval)
    return expectingSooner(
      monitor,
      cron === '' ? now + interval : nextRun(monitor, now + minRecheckInterval),
    );
  const overdue = now - (expectTime + graceSeconds * 1_000 + callResolution);
  if (overdue < 0) return undefined;
  if (cron !== '')
    return {
      ...monitor,
      expectTime: nextRun(monitor, expectTime + Math.max(overdue, minRecheckInterval - 1)),
    };
  return { ...monitor, expectTime: expectTime + (Math.floor(overdue / interval) + 1) * interval };
}

/** Undefined if that is no sooner: daylight saving time can skip a run, so the next one can really be two periods away. */
function expectingSooner(monitor: HeartbeatRecord, expectTime: Time): HeartbeatRecord | undefined {
  return expectTime < monitor.expectTime ? { ...monitor, expectTime } : undefined;
}

export function withoutOutage(monitor: HeartbeatRecord, now: Time): HeartbeatRecord {
  return isDown(monitor) ? { ...monitor, upTime: now } : monitor;
}

function withOutage(monitor: HeartbeatRecord, cause: Outage['cause'], now: Time): HeartbeatRecord {
  if (isDown(monitor)) return monitor;
  const lastSeenTime = cause === 'unfinished' ? monitor.startTime : monitor.lastCallTime;
  return {
    ...monitor,
    ...noOutage,
    cause,
    downTime: now,
    lastSeenTime,
    startTime: 0,
    outages: monitor.outages + 1,
  };
}
