import type { Alert } from './alert-event.js';
import { hashOf, mostKnown } from './post-steps.js';
import type { AlertUrgency } from './tables.js';

/** With these fields, any alert that fires is news. */
export const unannounced = { urgentIds: [], urgentCount: 0 } as const;
const calm: AlertUrgency = { urgentAction: '', urgentSeq: 0, ...unannounced };

/** Stands among the ids while the alert is critical. */
const criticalId = hashOf('critical');

/**
 * Decides whether a request rings, or resolves the message that rings. `mayRing`: see `pages` in Poster.
 * Undefined for subjects that never rang, whose records keep the form that older nodes read.
 */
export function urgencyFor(
  before: Partial<AlertUrgency> | undefined,
  alert: Alert | undefined,
  mayRing: boolean,
): AlertUrgency | undefined {
  if (before?.urgentAction === undefined && (!mayRing || alert?.quiet)) return undefined;
  const { urgentSeq = 0, urgentIds = [], urgentCount = 0 } = before ?? {};
  const same = { ...calm, urgentSeq, urgentIds, urgentCount };
  if (!alert) return mayRing ? { ...same, urgentAction: 'ring' } : same;
  if (alert.resolved) {
    const ended = (alert.ended ?? []).slice(0, mostKnown).map(hashOf);
    // A late copy of an earlier end must not silence what fires now.
    if (ended.length > 0 && urgentIds.length > 0 && !ended.some((id) => urgentIds.includes(id))) return same;
    return urgentSeq > 0 ? { ...calm, urgentSeq, urgentAction: 'resolve' } : calm;
  }
  if (!mayRing) return same;
  // The next error is a rise in severity.
  if (alert.quiet) return { ...calm, urgentSeq };
  const firing = alert.ids.slice(0, mostKnown).map(hashOf);
  const added = firing.filter((id) => !urgentIds.includes(id));
  const count = Math.max(1, alert.count);
  const hasRisen = alert.critical === true && !urgentIds.includes(criticalId);
  // Only the count tells of alerts that have no id, or that a truncated list leaves out.
  const isNews = hasRisen || added.length > 0 || count > Math.max(urgentCount, firing.length);
  // Alerts that fire stay at the end, however many come and go beside them.
  const others = added.length === firing.length ? [] : urgentIds.filter((id) => !firing.includes(id));
  return {
    urgentAction: isNews ? 'ring' : '',
    urgentSeq,
    urgentIds: [...others, ...firing, ...(alert.critical ? [criticalId] : [])].slice(-2 * mostKnown),
    urgentCount: count,
  };
}
