// Events can arrive late or twice. Their IDs and the source's own times tell which outage they belong to.
import type { Time } from '../../../chat/context/types.js';
import { hour } from '../../../platform/time/durations.js';
import type { AlertEvent } from './alert-event.js';
import { hashes, overlap } from './alert-ids.js';
import type { AlertRecord } from './alert-record.js';

/** Whether a recovery ends this outage, an earlier one, or alerts of another source that uses the same key. */
export function subjectOfRecovery(before: AlertRecord, event: AlertEvent): 'this' | 'earlier' | 'other' {
  const { startTime = 0, endTime = 0 } = event;
  const firing = [...(before.resolved ? [] : before.known), ...before.urgentIds];
  const ended = hashes(event.ids);
  const hasId = ended.length === 0 || firing.length === 0 || overlap(ended, firing);
  if (!hasId && !overlap(hashes(event.names), before.names)) return 'other';
  const isDated = endTime > 0 && endTime >= startTime;
  if (isDated && (endTime <= before.endTime || endTime < before.startTime)) return 'earlier';
  // An alert that has flapped between two notifications ends with a start that no trigger had.
  return hasId || startTime >= before.startTime ? 'this' : 'earlier';
}

/** Whether the event is a recovery that doesn't tell which outage it ends. */
export function endsAnyOutage({ action, endTime = 0, hasUniqueIds = false }: AlertEvent): boolean {
  return action === 'resolve' && endTime === 0 && !hasUniqueIds;
}

export function isLateTrigger(
  before: AlertRecord,
  { hasUniqueIds, hasDoubtfulClock, ids, startTime = 0 }: AlertEvent,
  now: Time,
): boolean {
  if (!hasUniqueIds || !before.resolved) return false;
  if (!hasDoubtfulClock && startTime > 0 && startTime < before.endTime) return true;
  return now - before.time < 60_000 && overlap(hashes(ids), before.known);
}

/** Once a source's clock that was far ahead is right again, its times must not make all later recoveries look late. */
export function sourceTimes(
  before: AlertRecord,
  event: AlertEvent,
  now: Time,
): Pick<AlertRecord, 'startTime' | 'endTime'> {
  const { startTime = 0, endTime = 0 } = event;
  const limit = Math.max(startTime, endTime) > now + hour ? Infinity : now + hour;
  const latest = (known: Time, given: Time): Time => Math.max(known > limit ? 0 : known, given);
  return { startTime: latest(before.startTime, startTime), endTime: latest(before.endTime, endTime) };
}
