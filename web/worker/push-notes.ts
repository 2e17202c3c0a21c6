// Shows what the servers send while no page is open (docs/development/design/notifications.md#push-notifications). The page shows notifications of its own while
// it is open (web/src/notifications/system-notifications.ts), with the same tags, so that there is one for each conversation.
import { summaryText } from '../../src/model/content/content-summary.js';
import { isNoticeKind } from '../../src/model/notice.js';
import type { PushPayload } from '../../src/model/push-payload.js';
import { pushMessages } from './push-messages.js';

const worker = self as unknown as ServiceWorkerGlobalScope;

/** What the page tells (web/src/notifications/system-notifications.ts): a conversation and the number of its message. */
export type ShownByPage = { readonly tag: string; readonly seq: number };

/** Numbers of the last messages that were shown, by conversation, so that a repeated one is recognised after it was closed. */
const shownPath = '/shown-notes';
/** The generations that these numbers belong to. Empty unless the servers were restored. */
const generationsPath = '/shown-generations';
const cacheName = 'notes';
const mostKept = 200;

export const { t } = pushMessages(new URL(worker.location.href).searchParams.get('language') ?? 'en');
const rightToLeft = /[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Syriac}\p{Script=Thaana}]/u;

/** One after the other, also with the page: Chromium forgets a notification that is read while it is being shown. */
export async function showPush(payload: PushPayload): Promise<void> {
  await navigator.locks.request('holdfast-notes', async () => show(payload));
}

async function show(payload: PushPayload): Promise<void> {
  const { id: tag, seq, upTo = Infinity, quiet = false, unread } = payload;
  const shown = await worker.registration.getNotifications({ tag });
  if (await forgetLostNumbers(payload)) for (const note of shown.splice(0)) note.close();
  // Push services keep no order, and a dozing phone gets what is urgent first.
  if (shown.some((note) => seqOf(note) > upTo)) return;
  const last = Math.max(await lastShown(tag, seq), ...shown.map(seqOf));
  const isApple = await isPushedByApple();
  // An edit can replace a message that the push service still had, and then it is the first that the device gets.
  const isNew = seq > last;
  if (seq === 0) for (const note of shown) note.close();
  else if ((isNew ? isAlwaysShown(payload) || !(await isWatched()) : quiet && shown.length > 0) || isApple) {
    // A message that is repeated must not take the place of a later one. A quiet one must: the later one is deleted.
    const later = quiet ? undefined : shown.find((note) => seqOf(note) > seq);
    const { title, body } = later ?? textOf(payload);
    const data: unknown = later?.data ?? { seq, hash: hashOf(payload), check: payload.check };
    if (isApple) for (const note of shown) note.close();
    // A phone makes a sound for each message, but not for one that it has shown before.
    const silent = !isNew || payload.recovered === true;
    const look = {
      icon: '/icon-192.png',
      badge: '/icon-badge.png',
      silent,
      renotify: !silent,
      ...buttonOf(payload),
    };
    const requireInteraction =
      later?.requireInteraction ?? (payload.rings === true || payload.check !== undefined);
    await worker.registration.showNotification(title, { ...look, requireInteraction, body, tag, data });
  }
  if (unread === undefined || !('setAppBadge' in navigator)) return;
  // It fails if the page is not installed.
  await navigator.setAppBadge(unread).catch(() => undefined);
}

/** The page has shown a message itself, which the person may close before the servers send it too. */
export async function noteShown({ tag, seq }: ShownByPage): Promise<void> {
  await navigator.locks.request('holdfast-notes', async () => lastShown(tag, seq));
}

/** Other notifications are left to a page that somebody looks at. */
function isAlwaysShown({ check, notice, rings }: PushPayload): boolean {
  return check !== undefined || (notice !== undefined && rings === true);
}

function buttonOf({ check }: PushPayload) {
  return check && { actions: [{ action: 'answer', title: t('push.expiryAnswer') }] };
}

function seqOf(note: Notification): number {
  return (note.data as ShownByPage).seq;
}

export function textOf(payload: PushPayload): { title: string; body: string } {
  if (payload.check?.kind === 'drill') return { title: t('push.drill'), body: t('push.drillAsk') };
  if (payload.check) return { title: t('push.expiry'), body: '' };
  if (payload.notice) {
    const { kind, count } = payload.notice;
    if (payload.recovered) return { title: t('push.recovered', { count }), body: payload.text ?? '' };
    const title = isNoticeKind(kind) ? t(`push.${kind}`, { count }) : (payload.sender ?? '');
    return { title, body: payload.text ?? '' };
  }
  if (payload.textReminder) return { title: t('push.reminder'), body: payload.text ?? '' };
  if (payload.reminder) {
    const origin = [payload.reminder.sender, payload.reminder.group].flatMap((name) => name ?? []);
    const title = [t('push.reminder'), ...origin.map(apart)].join(' · ');
    const hasContent = (payload.text ?? payload.files ?? payload.summary) !== undefined;
    return { title, body: hasContent ? saidIn(payload) : '' };
  }
  const { group, thread, sender = '', device, added } = payload;
  if (device)
    return {
      title: payload.keysReset ? t('push.keysReset') : t('push.device'),
      body: [device.name, device.address].filter(Boolean).join(', '),
    };
  if (added) return { title: group ?? '', body: t('push.added', { name: apart(sender) }) };
  const said = saidIn(payload);
  const title = thread ? t('push.thread', { group: apart(group ?? '') }) : (group ?? sender);
  return { title, body: group === undefined ? said : `${apart(sender)}: ${apart(said)}` };
}

function saidIn({ text, files, summary, rings }: PushPayload): string {
  if (rings && summary?.type === 'call')
    return t(summary.video ? 'push.incomingVideoCall' : 'push.incomingCall');
  if (files) return t(`push.${files.kind}`, { count: files.count });
  return (summary && summaryText(summary, (term) => t(`push.${term}`))) ?? text ?? t('push.message');
}

/** A text in the other direction would change the order of what surrounds it. */
function apart(text: string): string {
  return rightToLeft.test(text) ? `\u2068${text}\u2069` : text;
}

/** As `formatRoute` in web/src/navigation/route.ts. */
function hashOf(payload: PushPayload): string {
  const {
    id,
    check,
    thread,
    directThread,
    device,
    reminder,
    textReminder,
    notice,
    with: username = '',
  } = payload;
  if (check ?? textReminder) return '#/';
  if (device) return payload.keysReset ? '#/settings/encryption' : '#/settings/devices';
  const message = reminder ?? notice?.message;
  const root = thread ?? directThread;
  if (message)
    return `#/conversation/${message.conversationId}/${root ? `thread/${root}/` : ''}${message.seq}`;
  // Every view shows the banner.
  if (notice) return '#/';
  if (thread) return `#/conversation/${id}/thread/${thread}`;
  const conversation = username === '' ? `#/conversation/${id}` : `#/with/${encodeURIComponent(username)}`;
  return directThread ? `${conversation}/thread/${directThread}` : conversation;
}

/** Somebody looks at the page, which shows the message itself. */
async function isWatched(): Promise<boolean> {
  const pages = await worker.clients.matchAll({ type: 'window' });
  return pages.some(({ focused, visibilityState }) => focused && visibilityState === 'visible');
}

/** iPhones take permission from pages that get a message and show nothing, and a tag replaces nothing on them. */
export async function isPushedByApple(): Promise<boolean> {
  const subscription = await worker.registration.pushManager.getSubscription().catch(() => null);
  return subscription !== null && new URL(subscription.endpoint).hostname.endsWith('push.apple.com');
}

/** Returns the number of the last message that was shown of a conversation, and remembers this one. */
export async function lastShown(id: string, seq: number): Promise<number> {
  try {
    return await updateNumber(shownPath, id, (last) => Math.max(last, seq));
  } catch {
    // The browser stores nothing: a repeated message is shown again.
    return 0;
  }
}

/** After a restore, new messages get the numbers of lost ones. Returns whether this is the conversation's first since. */
export async function forgetLostNumbers({ id, generation }: PushPayload): Promise<boolean> {
  if (generation === undefined) return false;
  try {
    if ((await updateNumber(generationsPath, id, () => generation)) === generation) return false;
    await updateNumber(shownPath, id, () => 0);
  } catch {
    // Showing a message twice is better than never.
  }
  return true;
}

/** Changes a conversation's number in a stored list. Returns the previous one, or 0. */
async function updateNumber(path: string, id: string, change: (last: number) => number): Promise<number> {
  const cache = await caches.open(cacheName);
  const stored = await cache.match(path);
  const known = new Map((await stored?.json()) as [string, number][] | undefined);
  const last = known.get(id) ?? 0;
  const next = change(last);
  if (next !== last) {
    known.delete(id);
    known.set(id, next);
    await cache.put(path, new Response(JSON.stringify([...known].slice(-mostKept))));
  }
  return last;
}
