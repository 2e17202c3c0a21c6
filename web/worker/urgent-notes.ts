// The notification of an urgent message or a drill stays, rings for each attempt, and can acknowledge while no page is open.
import { acknowledgePath, type PushPayload } from '../../src/model/push-payload.js';
import { answerCheck } from './answer-check.js';
import { postToAnyNode } from './post-to-any-node.js';
import { forgetLostNumbers, isPushedByApple, lastShown, t, textOf } from './push-notes.js';

const worker = self as unknown as ServiceWorkerGlobalScope;

/** `path` acknowledges a message, and `drillToken` a drill. A note with neither has ended. */
type NoteData = {
  readonly seq: number;
  readonly hash: string;
  readonly path?: string;
  readonly attempt?: number;
  readonly drillToken?: string;
};
type Note = { readonly title: string; readonly body: string; readonly tag: string; readonly data: NoteData };

export const acknowledgeAction = 'acknowledge';
/**
 * Milliseconds after the end in which attempts count as overtaken, because push services keep no order. Not for ever: a
 * message waits again after a block is lifted, and its number is given again after a restore.
 */
const overtakenFor = 60_000;

export function isUrgent({ urgent, check }: PushPayload): boolean {
  return urgent !== undefined || check?.kind === 'drill';
}

export async function showUrgent(payload: PushPayload): Promise<void> {
  await navigator.locks.request('holdfast-notes', async () => {
    const { id: tag, seq: attempt } = payload;
    const data = dataOf(payload);
    if (attempt === 0 && (await showsLater(tag, data))) return;
    await forgetLostNumbers(payload);
    const last = await lastShown(tag, attempt);
    const hasEnded = await trackEnd(tag, attempt === 0, payload.urgent?.openTime);
    const isApple = await isPushedByApple();
    if (hasEnded || isApple) await close(tag);
    if (hasEnded && isApple) {
      const { seq, hash } = data;
      await display({ title: t('push.urgent'), body: t('push.urgentEnded'), tag, data: { seq, hash } }, true);
    } else if (!hasEnded && (attempt > last || isApple)) {
      const { title, body } = textOf(payload);
      await display({ title: `${t('push.urgent')} · ${title}`, body, tag, data }, attempt <= last);
    }
  });
}

/** If no node accepts the acknowledgement, the notification returns and says so. */
export async function acknowledge(notification: Notification): Promise<void> {
  const { title, tag } = notification;
  const data = notification.data as NoteData;
  const isAccepted =
    data.drillToken === undefined
      ? data.path !== undefined && (await postToAnyNode(data.path))
      : await answerCheck(data.drillToken);
  await navigator.locks.request('holdfast-notes', async () => {
    if (await trackEnd(tag, isAccepted)) await close(tag);
    else await display({ title, body: t('push.notAcknowledged'), tag, data }, false);
  });
}

function dataOf({ urgent, check, directThread, thread = directThread }: PushPayload): NoteData {
  if (!urgent) return { seq: 0, hash: '#/', drillToken: check?.token ?? '' };
  const { conversationId, seq, token, attempt } = urgent;
  const hash = `#/conversation/${conversationId}/${thread ? `thread/${thread}/` : ''}${seq}`;
  return { seq, hash, path: acknowledgePath + token, ...(attempt !== undefined && { attempt }) };
}

/** An end can arrive after the message has rung again, from a former leader or a slow push service. */
async function showsLater(tag: string, { attempt = Infinity }: NoteData): Promise<boolean> {
  const shown = await worker.registration.getNotifications({ tag });
  return shown.some(({ data }) => ((data as NoteData | null)?.attempt ?? 0) > attempt);
}

/** Returns whether the message's latest opening ends now, or has just ended. */
async function trackEnd(tag: string, endsNow: boolean, openTime = 0): Promise<boolean> {
  const opening = Math.max(openTime, await lastShown(`opening of ${tag}`, openTime));
  const endTime = await lastShown(
    `end of ${tag}${opening > 0 ? ` ${opening}` : ''}`,
    endsNow ? Date.now() : 0,
  );
  return endsNow || Math.abs(Date.now() - endTime) < overtakenFor;
}

async function display({ title, ...note }: Note, silent: boolean): Promise<void> {
  const isOpen = (note.data.path ?? note.data.drillToken) !== undefined;
  const actions = isOpen ? [{ action: acknowledgeAction, title: t('push.acknowledge') }] : [];
  const look = { icon: '/icon-192.png', badge: '/icon-badge.png', silent, renotify: !silent, actions };
  const data = { ...note.data, urgentTime: Date.now() };
  await worker.registration.showNotification(title, { ...note, ...look, data, requireInteraction: isOpen });
}

async function close(tag: string): Promise<void> {
  for (const note of await worker.registration.getNotifications({ tag })) note.close();
}
