// Every change to an alert is decided here, without reading or writing anything. The result is the alert's next record. It
// names the step that makes the chat match it: a text to post or edit in, a reply, and what happens to the page.
// Edits notify nobody, so news that people must not miss also gets a reply. When in doubt, an alert pages.

import type { Time } from '../../../chat/context/types.js';
import type { UrgentState } from '../../../model/content/urgent.js';
import { hour } from '../../../platform/time/durations.js';
import { fitText } from '../../integrations/bots/payloads/fit-text.js';
import type { AlertEvent, Report } from './alert-event.js';
import { hashes, joined } from './alert-ids.js';
import { headings, markedAsWaiting, recoveredText } from './alert-notes.js';
import { alertLifetime, blankAlert, hashOf, retryTime, type AlertRecord } from './alert-record.js';
import { isLateTrigger, sourceTimes, subjectOfRecovery } from './outage-order.js';

export type Facts = {
  readonly now: Time;
  /** For the outage that may begin. */
  readonly newId: string;
  /** The source's text in the outage's message. Undefined if the message is deleted or can't be read. */
  readonly shown: string | undefined;
  /** What people have done with the latest page. */
  readonly page: UrgentState | undefined;
  /** The source has reported a recovery before. */
  readonly resolves: boolean;
};

/** Stands among the `urgentIds` while the alert is critical. */
const criticalId = hashOf('critical');
/** With these fields, any alert that fires is news. */
export const unannounced = { urgentIds: [], urgentCount: 0 } as const;

/** Undefined if the report changes nothing. `stored` has no unfinished step. */
export function decide(
  stored: AlertRecord | undefined,
  report: Report,
  facts: Facts,
): AlertRecord | undefined {
  const { event, messageKey } = report;
  const before = stored ?? blankAlert;
  const isFiring = stored !== undefined && (!stored.resolved || stored.urgentCount > 0);
  if (event?.action === 'note') return isFiring ? withNote(before, report.text, facts) : undefined;
  // Somebody has taken the alert, so a rule no longer needs to page for it.
  if (event?.action === 'acknowledge')
    return before.pageTime > 0 ? asStep(before, { ...before, pageTime: 0 }, facts) : undefined;
  if (event?.action === 'resolve') {
    if (!isFiring && event.needsTrigger) return undefined;
    const subject = isFiring ? subjectOfRecovery(before, event) : 'this';
    if (subject !== 'this') return subject === 'other' ? withNote(before, report.text, facts) : undefined;
  }
  if (event?.action === 'trigger' && isLateTrigger(before, event, facts.now)) return undefined;

  const text = report.text || recoveredText(facts.shown ?? '');
  const told =
    event && !messageKey
      ? withEvent(before, event, text, facts)
      : withPost(before, messageKey?.once, text, facts);
  const isNews =
    told.id !== before.id || told.text !== '' || told.reply !== '' || isDue(before, report, facts);
  if (!isNews) return postponed(before, report);
  const after = event?.action === 'resolve' ? recovered(told) : paged(before, told, report, facts);
  const waits = after.pageTime > 0 && after.text !== '';
  return asStep(
    before,
    waits ? { ...after, text: markedAsWaiting(after.text, after.pageTime) } : after,
    facts,
  );
}

/** For a recovery that may belong to an earlier outage. The page goes on, and the next trigger counts as a new outage. */
export function afterDoubtfulRecovery(before: AlertRecord | undefined): AlertRecord | undefined {
  return before?.urgentCount ? { ...before, ...unannounced, isUnpaged: true } : undefined;
}

/** For a store without room for the step: ends the page, and leaves the message as it is. Undefined unless the alert recovers. */
export function recoveryWithoutText(before: AlertRecord, after: AlertRecord): AlertRecord | undefined {
  const recovers =
    (after.resolved && !before.resolved) || (after.urgentAction === 'resolve' && before.urgentCount > 0);
  // With the hash of the text that is still shown, the same trigger would be no news.
  return recovers ? { ...after, seq: before.seq, hash: '', text: '', reply: '' } : undefined;
}

/** Pages for an alert that a maintenance window or a rule has held back. */
export function release(before: AlertRecord, cause: 'maintenance' | 'wait', facts: Facts): AlertRecord {
  const words =
    facts.shown === undefined
      ? { text: `${headings[cause]} Its message is no longer available.`, seq: 0 }
      : { reply: fitText(`${headings[cause]}\n${facts.shown}`) };
  return asStep(before, { ...before, ...words, urgentAction: 'ring', pageTime: 0 }, facts);
}

/** Does what a rule has planned for this time. Undefined if nothing is due. */
export function afterTime(before: AlertRecord, facts: Facts): AlertRecord | undefined {
  const { pageTime, resolveTime } = before;
  const { now, shown = '' } = facts;
  // After a long outage of Holdfast's own, both can be due. Then the earlier one counts.
  if (pageTime > 0 && pageTime <= Math.min(now, resolveTime || now)) {
    const released = release(before, 'wait', facts);
    return { ...released, resolveTime: resolveTime && resolveTime + now - pageTime };
  }
  if (resolveTime === 0 || resolveTime > now) return undefined;
  const text = recoveredText(shown, 'A rule resolved this alert, because its tool has stopped reporting it.');
  const message = {
    text: facts.shown === undefined ? '' : text,
    hash: hashOf(text),
    resolved: true,
    count: 0,
  };
  return asStep(before, recovered({ ...before, ...message }), facts);
}

function asStep(before: AlertRecord, after: AlertRecord, { now }: Facts): AlertRecord {
  const wakes = after.seq === 0 || after.reply !== '';
  return {
    ...after,
    step: after.id === before.id ? before.step + 1 : 1,
    time: now,
    wakeTime: wakes ? now : after.wakeTime,
  };
}

/** Whether a repeat with the same text needs a step all the same. */
function isDue(before: AlertRecord, { event, messageKey, plan }: Report, { now, page }: Facts): boolean {
  if (messageKey?.once === undefined && now - before.time >= hour) return true;
  if (event?.action === 'resolve') return before.urgentCount > 0 || (!messageKey && !before.resolved);
  if (before.resolved) return false;
  if (typeof plan.page !== 'number') return false;
  // `urgentCount` is 0 after a page was refused, which each repeat would report again.
  const pagesAgain = isPageOver(page, event) && before.urgentCount > 0 && before.pageTime === 0;
  return before.isUnpaged || pagesAgain || plan.page < before.pageTime;
}

/** Whether the page no longer stands for the alert. An acknowledgment covers the repeats of one alert, but no other alerts. */
function isPageOver(page: UrgentState | undefined, event: AlertEvent | undefined): boolean {
  return event?.isCatchAll ? page !== 'open' : page === 'resolved';
}

/** A repeat that changes nothing else still moves the time at which a rule resolves the alert. */
function postponed(before: AlertRecord, { event, messageKey, plan }: Report): AlertRecord | undefined {
  const { page, resolveTime = 0 } = plan;
  const isRepeat =
    messageKey?.once === undefined && !before.resolved && event?.action !== 'resolve' && page !== 'unchanged';
  return isRepeat && Math.abs(resolveTime - before.resolveTime) >= 5_000
    ? { ...before, resolveTime }
    : undefined;
}

/** Begins another message. The page and the source's times outlast it. */
function begun(before: AlertRecord, text: string, { newId }: Facts): AlertRecord {
  return { ...before, id: newId, seq: 0, text, hash: hashOf(text), resolved: false, known: [], names: [] };
}

function edited(before: AlertRecord, text: string): AlertRecord {
  const hash = hashOf(text);
  return { ...before, text: hash === before.hash ? '' : text, hash };
}

function withPost(before: AlertRecord, once: number | undefined, text: string, facts: Facts): AlertRecord {
  const isLost = once === undefined && facts.shown === undefined;
  if (before.id === '' || isLost || facts.now - before.time > (once ?? alertLifetime))
    return begun(before, text, facts);
  return once === undefined ? edited(before, text) : before;
}

function withEvent(before: AlertRecord, event: AlertEvent, text: string, facts: Facts): AlertRecord {
  const { now, shown, resolves } = facts;
  const resolved = event.action === 'resolve';
  const count = resolved ? 0 : (event.count ?? 1);
  const ids = hashes(event.ids);
  const unknown = ids.filter((id) => !before.known.includes(id));
  // Without a known ID, all earlier alerts have ended without a word, or this recovery's trigger was lost.
  const isUnrelated = ids.length > 0 && unknown.length === ids.length && (before.resolved || !resolved);
  const isOver = before.resolved
    ? !resolved
    : shown === undefined || (event.isCatchAll === true && hashOf(text) !== before.hash);
  const isNew = before.id === '' || isOver || isUnrelated || now - before.time > alertLifetime;
  const message = isNew ? begun(before, text, facts) : edited(before, text);
  const after = {
    ...message,
    resolved,
    count,
    labels: hashes(event.sharedLabels),
    // Without IDs, this remembers that the group has had several alerts.
    known: joined(message.known, ids.length === 0 && count > 1 ? ['several'] : ids),
    names: joined(message.names, hashes(event.names)),
    ...sourceTimes(before, event, now),
  };
  if (isNew || resolved) return after;
  const added = Math.max(unknown.length, count - before.count);
  if (added > 0) return { ...after, reply: headings.joined(added, count) };
  const repeatTime = event.isUncertain ? retryTime : resolves ? Infinity : hour;
  const isUnsure = ids.length === 0 && now - before.wakeTime >= repeatTime;
  return isUnsure ? { ...after, reply: headings.unsure } : after;
}

/** Posts each text once, and changes nothing else. */
function withNote(before: AlertRecord, text: string, facts: Facts): AlertRecord | undefined {
  const id = hashOf(`note ${text}`);
  if (text === '' || before.known.includes(id) || facts.shown?.includes(text) !== false) return undefined;
  return asStep(before, { ...before, reply: text, known: joined(before.known, [id]) }, facts);
}

function recovered(told: AlertRecord): AlertRecord {
  return {
    ...told,
    ...unannounced,
    urgentAction: told.urgentSeq > 0 ? 'resolve' : '',
    pageTime: 0,
    resolveTime: 0,
  };
}

/** An edit can't ring, so news about an existing message rings as a reply, which repeats the alert and its mentions. */
function paged(
  before: AlertRecord,
  told: AlertRecord,
  { event, text, plan }: Report,
  facts: Facts,
): AlertRecord {
  const { now, page } = facts;
  if (plan.page === 'unchanged') return told;
  const planned = { ...told, resolveTime: plan.resolveTime ?? 0 };
  if (plan.page === 'quiet') return { ...planned, ...unannounced, reply: '', pageTime: 0, isUnpaged: true };
  const { hasNews, ...announced } = event ? announce(before, event) : { hasNews: true };
  const after = { ...planned, ...announced, isUnpaged: false };
  // Without IDs, what looks like a repeat can be another outage.
  const isUnsure =
    told.reply !== '' ||
    now - before.time > alertLifetime ||
    (!facts.resolves && now - before.wakeTime >= hour);
  const needsPage =
    hasNews ||
    (isUnsure && !event?.ids?.length) ||
    page === 'expired' ||
    isPageOver(page, event) ||
    before.pageTime > 0;
  const isNew = told.id !== before.id;
  if (!needsPage || (!isNew && page === 'open' && before.pageTime === 0)) return after;
  if (plan.page > now) return { ...after, pageTime: Math.min(plan.page, before.pageTime || Infinity) };
  const reply = isNew ? '' : fitText(`${told.reply}\n${text}`.trimStart());
  return { ...after, reply, urgentAction: 'ring', pageTime: 0 };
}

/** Notes which alerts people have been paged for, and whether any of them is new. */
function announce(
  { urgentIds, urgentCount }: AlertRecord,
  event: AlertEvent,
): Pick<AlertRecord, 'urgentIds' | 'urgentCount'> & { readonly hasNews: boolean } {
  const firing = hashes(event.ids);
  const added = firing.filter((id) => !urgentIds.includes(id));
  const count = Math.max(1, event.count ?? 1);
  const hasRisen = event.isCritical === true && !urgentIds.includes(criticalId);
  return {
    // Only the count tells of alerts that have no ID, or that a truncated list leaves out.
    hasNews: hasRisen || added.length > 0 || count > Math.max(urgentCount, firing.length),
    urgentIds: joined(added.length === firing.length ? [] : urgentIds, [
      ...firing,
      ...(event.isCritical ? [criticalId] : []),
    ]),
    urgentCount: count,
  };
}
