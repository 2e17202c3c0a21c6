import { withoutOverrides } from '../ui/text/bidi-isolate.js';

/** A notification by the operating system. There is one for each conversation, with its newest message. */
export type SystemNotification = {
  /** The conversation's id. */
  readonly tag: string;
  readonly title: string;
  readonly body: string;
  /** Number of the message. */
  readonly seq: number;
  /** Address of the conversation: the part after #. */
  readonly hash: string;
  /** It is about a call that can be answered, and stays on the screen. */
  readonly rings?: boolean;
  /** Only for an urgent message: when it was shown, by the device's clock. */
  readonly urgentTime?: number;
};

/** Notifications that the page shows itself because there is no service worker. */
const own = new Map<string, Notification>();
/** Milliseconds for which a tab keeps the others from showing the same notification. */
const claimLasts = 30_000;
let turn: Promise<unknown> = Promise.resolve();

/**
 * Shows a notification, once for all tabs. Each message makes a sound, even if it replaces an older
 * notification.
 */
export function show(note: SystemNotification): void {
  inTurn(async () => {
    if (await claim(note)) await showNow(note);
  });
}

/** Closes the notifications of these conversations, or all of them. Includes those of other tabs. */
export function withdraw(tags?: readonly string[]): void {
  inTurn(async () => {
    const shown = (await (await registration())?.getNotifications()) ?? [];
    for (const [tag, note] of [...shown.map((one) => [one.tag, one] as const), ...own]) {
      if (tags && !tags.includes(tag)) continue;
      note.close();
      own.delete(tag);
    }
  });
}

/** Closes the notifications of urgent messages and drills that were over at `listTime`. Some browsers get no push for that. */
export function withdrawUrgent(isOver: (tag: string) => boolean, listTime: number): void {
  inTurn(async () => {
    for (const note of (await (await registration())?.getNotifications()) ?? []) {
      const { urgentTime = Infinity } = note.data as SystemNotification;
      if (urgentTime < listTime && isOver(note.tag)) note.close();
    }
  });
}

/** Gives the notification of a call its last text, without a sound, if it is still shown. Without a text, closes it. */
export function endRinging(tag: string, seq: number, body?: string): void {
  inTurn(async () => {
    const shown = (await (await registration())?.getNotifications({ tag })) ?? [];
    const note = shown[0] ?? own.get(tag);
    const data = note?.data as Pick<SystemNotification, 'seq' | 'hash'> | undefined;
    if (!note || data?.seq !== seq || note.body === body) return;
    if (body === undefined) note.close();
    else await showNow({ ...data, tag, title: note.title, body }, true);
  });
}

/** Whether this tab is the first with a notification. The browser's own list can lack one that was shown a moment ago. */
async function claim({ tag, seq, body }: SystemNotification): Promise<boolean> {
  if (!('locks' in navigator)) return true;
  return new Promise((resolve, reject) => {
    const hold = async (lock: Lock | null) => {
      resolve(lock !== null);
      if (lock) await new Promise((release) => setTimeout(release, claimLasts));
    };
    navigator.locks.request(`holdfast-note ${tag} ${seq} ${body}`, { ifAvailable: true }, hold).catch(reject);
  });
}

async function showNow(
  { tag, title, body, seq, hash, rings = false, urgentTime }: SystemNotification,
  silent = false,
): Promise<void> {
  const look = { icon: '/icon.svg', renotify: !silent, requireInteraction: rings, ...(silent && { silent }) };
  const options = {
    ...look,
    body: withoutOverrides(body),
    tag,
    data: { seq, hash, ...(urgentTime !== undefined && { urgentTime }) },
  };
  const worker = await registration();
  const shown = (await worker?.getNotifications({ tag })) ?? [];
  // Another tab has already shown it.
  if (!silent && shown.some(({ data }) => (data as SystemNotification).seq >= seq)) return;
  // On iPhones a tag replaces nothing.
  if (navigator.vendor.startsWith('Apple')) for (const earlier of shown) earlier.close();
  try {
    // On phones, browsers only allow notifications by service workers.
    if (!worker) throw new Error('there is no service worker');
    await worker.showNotification(withoutOverrides(title), options);
    // The servers may send it too, after the person has closed it (web/worker/push-notes.ts).
    worker.active?.postMessage({ tag, seq });
  } catch {
    const note = new Notification(withoutOverrides(title), options);
    own.set(tag, note);
    note.onclose = () => own.get(tag) === note && own.delete(tag);
    note.onclick = () => {
      window.focus();
      location.hash = hash;
      note.close();
    };
  }
}

async function registration(): Promise<ServiceWorkerRegistration | undefined> {
  return 'serviceWorker' in navigator ? navigator.serviceWorker.getRegistration() : undefined;
}

/**
 * One action at a time, in all tabs: Chromium forgets a notification if its notifications are read while it
 * is being shown, and then nobody can close it.
 */
function inTurn(action: () => Promise<void>): void {
  const alone = async () =>
    'locks' in navigator ? navigator.locks.request('holdfast-notes', action) : action();
  // If the browser refuses notifications, the settings say so.
  turn = turn.then(alone).catch(() => undefined);
}
