import { createHash } from 'node:crypto';
import type { Time } from '../../../chat/context/types.js';
import { hour } from '../../../platform/time/durations.js';
import type { Alert } from './alert-event.js';
import type { PostRecord, PostRow } from './tables.js';

// Decides what a request does to the message that earlier requests about its subject have posted. Edits notify nobody, so
// news that people must not miss also gets a short reply.

/** Milliseconds after its last request for which a message is remembered. */
export const postLifetime = 8 * 24 * hour;
/** Milliseconds within which an equal request of a sender that retries is taken for a retry. */
export const retryTime = 5 * 60_000;
/** Number of alerts' ids that a record keeps. */
export const mostKnown = 1_000;

/** How a request is recognised. */
export type Tracking =
  /** `place`: the alert's row, for a sender that has listed its rows and no longer knows the subject. */
  | { readonly kind: 'alert'; readonly alert: Alert; readonly place?: PostRow }
  /** The sender has a key for the message, and replaces its text. */
  | { readonly kind: 'key'; readonly subject: string }
  /** Repeating the request within this many milliseconds does nothing. */
  | { readonly kind: 'once'; readonly subject: string; readonly within: number };

export type Step = Pick<PostRecord, 'text' | 'reply' | 'hash' | 'resolved' | 'labels' | 'count' | 'known'> & {
  /** It begins another message. */
  readonly isNew: boolean;
};

export function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('base64url').slice(0, 16);
}

/** Which of the records with an alert's subject is about it: one with the same labels, or with more or fewer of them. */
export function isAbout(record: PostRecord, { labels, count }: Alert, exactly: boolean): boolean {
  const own = labels.map(hashOf);
  const shared = own.filter((label) => record.labels.includes(label)).length;
  if (exactly) return own.join() === record.labels.join();
  if (record.resolved) return false;
  const [hasFewer, hasMore] = [shared === own.length, record.labels.every((label) => own.includes(label))];
  return (
    (hasFewer && count > 1) || (hasMore && count <= record.count && record.count + record.known.length > 1)
  );
}

/** Undefined if there is nothing to do. `resolves`: the sender reports when alerts end. */
export function stepFor(
  before: PostRecord | undefined,
  { text, tracking, now, resolves }: { text: string; tracking: Tracking; now: Time; resolves: boolean },
): Step | undefined {
  const hash = hashOf(text);
  const changed = { text: hash === before?.hash ? '' : text, hash, reply: '' };
  const isFresh = before !== undefined && now - before.time < hour;
  if (tracking.kind !== 'alert') {
    const plain = { ...changed, resolved: false, labels: [], count: 0, known: [] };
    const within = tracking.kind === 'once' ? tracking.within : postLifetime;
    if (!before || now - before.time > within) return { ...plain, text, isNew: true };
    return tracking.kind === 'once' || (changed.text === '' && isFresh)
      ? undefined
      : { ...plain, isNew: false };
  }
  const { resolved, quiet, count, labels, ids } = tracking.alert;
  // Without ids, the most alerts that have fired at a time stand for them.
  const firing = ids.length > 0 ? ids.slice(0, mostKnown).map(hashOf) : count > 1 ? ['several'] : [];
  const state = { ...changed, resolved, count, labels: labels.map(hashOf) };
  const ended = (tracking.alert.ended ?? []).slice(0, mostKnown).map(hashOf);
  const begun = { ...state, text, known: [...firing, ...ended], isNew: true };
  if (!before || now - before.time > postLifetime) return begun;
  const unknown = firing.filter((id) => !before.known.includes(id));
  // A late copy of a request must not bring back an alert that has ended.
  if (before.resolved && !resolved)
    return ids.length > 0 && unknown.length === 0 && now - before.time < 60_000 ? undefined : begun;
  // All alerts of the message have ended without a word.
  if (ids.length > 0 && unknown.length === firing.length) return begun;
  // Another Alertmanager can have a group with the same key. The end of its alerts must not hide those of this message.
  if (ended.length > 0 && before.known.length > 0 && !ended.some((id) => before.known.includes(id)))
    return begun;
  const added = Math.max(ids.length > 0 ? unknown.length : 0, count - before.count);
  const repeatTime = tracking.alert.uncertain ? retryTime : resolves ? Infinity : hour;
  const isUnsure = !resolved && !quiet && ids.length === 0 && now - before.wakeTime >= repeatTime;
  const reply =
    added > 0
      ? `🔴 ${added} more ${added === 1 ? 'alert is' : 'alerts are'} firing, ${count} in all.`
      : isUnsure
        ? '🔴 This alert is still firing, or has fired again.'
        : '';
  if (changed.text === '' && reply === '' && isFresh) return undefined;
  return { ...state, reply, known: [...before.known, ...unknown].slice(-2 * mostKnown), isNew: false };
}
